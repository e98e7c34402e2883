<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.membership</groupId>
		<artifactId>membership-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
		<relativePath>../../../pom.xml</relativePath>
	</parent>

	<artifactId>membership-workload</artifactId>
	<name>Membership Workload</name>
	<description>Runs busy Spring applications through a rolling update and resource exhaustion; never deployed</description>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
		<jacoco.skip>true</jacoco.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>org.jspecify</groupId>
			<artifactId>jspecify</artifactId>
		</dependency>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-agent</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-bus</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-console</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-discovery</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-jobs</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-test-support</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-cache</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-security</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.cloud</groupId>
			<artifactId>spring-cloud-loadbalancer</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework</groupId>
			<artifactId>spring-jdbc</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>com.h2database</groupId>
			<artifactId>h2</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.netty</groupId>
			<artifactId>netty-handler</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.junit.jupiter</groupId>
			<artifactId>junit-jupiter</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>
</project>
