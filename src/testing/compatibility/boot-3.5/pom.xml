<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.membership</groupId>
		<artifactId>membership-compatibility</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>

	<artifactId>membership-compatibility-boot-3.5</artifactId>
	<packaging>pom</packaging>
	<name>Membership Compatibility: Boot 3.5</name>
	<description>A version that is not supported, which the starter must say</description>

	<properties>
		<spring-boot.version>3.5.16</spring-boot.version>
	</properties>

	<dependencies>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-web</artifactId>
		</dependency>
	</dependencies>
</project>
