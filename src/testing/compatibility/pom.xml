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

	<artifactId>membership-compatibility</artifactId>
	<packaging>pom</packaging>
	<name>Membership Compatibility</name>
	<description>Class paths of applications as users have them, and the tests that start them</description>

	<!-- Each module but the last is the class path of one kind of application. -->
	<modules>
		<module>admin</module>
		<module>boot-3.5</module>
		<module>boot-4.0</module>
		<module>boot-4.1</module>
		<module>boot-4.2</module>
		<module>consul</module>
		<module>eureka</module>
		<module>eureka-server</module>
		<module>gateway-webflux</module>
		<module>gateway-webmvc</module>
		<module>json</module>
		<module>kotlin</module>
		<module>modulith</module>
		<module>openfeign</module>
		<module>security</module>
		<module>tracing</module>
		<module>webflux</module>
		<module>tests</module>
	</modules>

	<properties>
		<spring-boot.version>4.1.3</spring-boot.version>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.install.skip>true</maven.install.skip>
		<jacoco.skip>true</jacoco.skip>
		<!-- The dependencies of third-party libraries need not converge. -->
		<enforcer.skip>true</enforcer.skip>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-spring-boot-starter</artifactId>
		</dependency>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-discovery</artifactId>
		</dependency>
	</dependencies>

	<build>
		<plugins>
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-dependency-plugin</artifactId>
				<version>3.11.0</version>
				<executions>
					<execution>
						<id>class-path</id>
						<phase>process-classes</phase>
						<goals>
							<goal>build-classpath</goal>
						</goals>
						<configuration>
							<includeScope>runtime</includeScope>
							<outputFile>${project.build.directory}/class-path.txt</outputFile>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>
</project>
