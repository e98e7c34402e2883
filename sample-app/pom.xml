<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<parent>
		<groupId>io.membership</groupId>
		<artifactId>membership-parent</artifactId>
		<version>0.1.0-SNAPSHOT</version>
	</parent>

	<artifactId>sample-app</artifactId>
	<name>Membership Sample Application</name>
	<description>A cluster member with the web console and a Prometheus endpoint</description>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.install.skip>true</maven.install.skip>
		<!-- Ahead-of-time processing takes ten seconds, so only -Pfull and -Pnative run it. -->
		<spring-boot.aot.skip>true</spring-boot.aot.skip>
		<native-maven-plugin.version>1.1.21</native-maven-plugin.version>
	</properties>

	<dependencies>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-spring-boot-starter</artifactId>
		</dependency>
		<!-- Optional: the console, and the modules that add services and the quorum to it. -->
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-discovery</artifactId>
		</dependency>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-jobs</artifactId>
		</dependency>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-console</artifactId>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-webmvc</artifactId>
		</dependency>
		<dependency>
			<groupId>io.micrometer</groupId>
			<artifactId>micrometer-registry-prometheus</artifactId>
			<scope>runtime</scope>
		</dependency>

		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-test-support</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>io.membership</groupId>
			<artifactId>membership-spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
		<dependency>
			<groupId>org.springframework.boot</groupId>
			<artifactId>spring-boot-starter-test</artifactId>
			<scope>test</scope>
		</dependency>
	</dependencies>

	<build>
		<finalName>sample-app</finalName>
		<plugins>
			<plugin>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-maven-plugin</artifactId>
				<executions>
					<execution>
						<id>process-aot</id>
						<goals>
							<goal>process-aot</goal>
						</goals>
						<configuration>
							<!-- Keeps the application's startup log out of the build output. -->
							<jvmArguments>-Dspring.main.banner-mode=off -Dlogging.level.root=warn</jvmArguments>
						</configuration>
					</execution>
					<execution>
						<id>repackage</id>
						<goals>
							<goal>repackage</goal>
						</goals>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>

	<profiles>
		<profile>
			<id>full</id>
			<properties>
				<spring-boot.aot.skip>false</spring-boot.aot.skip>
			</properties>
		</profile>
		<!-- -Pnative: a native executable in target, with a JDK of GraalVM. -->
		<profile>
			<id>native</id>
			<properties>
				<spring-boot.aot.skip>false</spring-boot.aot.skip>
			</properties>
			<build>
				<plugins>
					<plugin>
						<groupId>org.graalvm.buildtools</groupId>
						<artifactId>native-maven-plugin</artifactId>
						<version>${native-maven-plugin.version}</version>
						<executions>
							<execution>
								<id>reachability-metadata</id>
								<goals>
									<goal>add-reachability-metadata</goal>
								</goals>
							</execution>
							<execution>
								<id>native-image</id>
								<phase>package</phase>
								<goals>
									<goal>compile-no-fork</goal>
								</goals>
							</execution>
						</executions>
						<configuration>
							<mainClass>io.membership.sample.SampleApplication</mainClass>
							<!-- Includes the output of process-aot, which has another location in Spring Boot's jar. -->
							<classesDirectory>${project.build.outputDirectory}</classesDirectory>
						</configuration>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
