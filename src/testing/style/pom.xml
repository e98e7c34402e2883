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

	<artifactId>membership-style</artifactId>
	<packaging>pom</packaging>

	<name>Membership Style Checks</name>
	<description>Checks the formatting and Javadoc of all modules, in parallel with the compilation of the core</description>

	<properties>
		<maven.deploy.skip>true</maven.deploy.skip>
		<maven.install.skip>true</maven.install.skip>
	</properties>

	<build>
		<plugins>
			<plugin>
				<groupId>io.spring.javaformat</groupId>
				<artifactId>spring-javaformat-maven-plugin</artifactId>
				<executions>
					<execution>
						<phase>validate</phase>
						<goals>
							<goal>validate</goal>
						</goals>
						<configuration>
							<sourceDirectories>
								<sourceDirectory>${maven.multiModuleProjectDirectory}</sourceDirectory>
							</sourceDirectories>
							<includes>
								<include>**/src/main/java/**/*.java</include>
								<include>**/src/test/java/**/*.java</include>
							</includes>
						</configuration>
					</execution>
				</executions>
			</plugin>
			<!-- Requires Javadoc on each package and each API type and method, except getters, setters and overrides.
				The compiler's doclint checks its content. -->
			<plugin>
				<groupId>org.apache.maven.plugins</groupId>
				<artifactId>maven-checkstyle-plugin</artifactId>
				<version>3.6.0</version>
				<dependencies>
					<dependency>
						<groupId>com.puppycrawl.tools</groupId>
						<artifactId>checkstyle</artifactId>
						<version>${checkstyle.version}</version>
					</dependency>
				</dependencies>
				<executions>
					<execution>
						<id>javadoc-is-there</id>
						<phase>validate</phase>
						<goals>
							<goal>check</goal>
						</goals>
						<configuration>
							<violationSeverity>warning</violationSeverity>
							<logViolationsToConsole>true</logViolationsToConsole>
							<sourceDirectories>
								<sourceDirectory>${maven.multiModuleProjectDirectory}</sourceDirectory>
							</sourceDirectories>
							<includes>**/src/main/java/**/*.java</includes>
							<excludes>src/benchmarks/**</excludes>
							<includeResources>false</includeResources>
							<checkstyleRules>
								<module name="Checker">
									<module name="JavadocPackage"/>
									<!-- Types and methods in internal packages are public only to cross a package boundary. -->
									<module name="SuppressionSingleFilter">
										<property name="checks" value="MissingJavadoc(Type|Method)"/>
										<property name="files" value="[/\\]internal[/\\]"/>
									</module>
									<module name="TreeWalker">
										<module name="MissingJavadocType">
											<property name="scope" value="public"/>
										</module>
										<module name="MissingJavadocMethod">
											<property name="scope" value="public"/>
											<property name="allowMissingPropertyJavadoc" value="true"/>
											<property name="allowedAnnotations" value="Override"/>
											<property name="tokens" value="METHOD_DEF, CTOR_DEF, ANNOTATION_FIELD_DEF"/>
										</module>
										<module name="AvoidStarImport"/>
										<module name="TodoComment">
											<property name="format" value="TODO|FIXME|XXX"/>
										</module>
									</module>
								</module>
							</checkstyleRules>
						</configuration>
					</execution>
				</executions>
			</plugin>
		</plugins>
	</build>
</project>
