<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.membership</groupId>
		<artifactId>membership-compatibility</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>

	<artifactId>membership-compatibility-gateway-webmvc</artifactId>
	<packaging>pom</packaging>
	<name>Membership Compatibility: Gateway on Web MVC</name>
	<description>Spring Cloud Gateway in a servlet container</description>

	<dependencies>
		<dependency>
			<groupId>org.springframework.cloud</groupId>
			<artifactId>spring-cloud-starter-gateway-server-webmvc</artifactId>
			<version>5.0.5</version>
		</dependency>
		<dependency>
			<groupId>org.springframework.cloud</groupId>
			<artifactId>spring-cloud-starter-loadbalancer</artifactId>
			<version>${spring-cloud-commons.version}</version>
		</dependency>
	</dependencies>
</project>
