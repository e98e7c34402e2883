<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
	xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
	<modelVersion>4.0.0</modelVersion>

	<groupId>io.membership</groupId>
	<artifactId>membership-parent</artifactId>
	<version>0.1.0-SNAPSHOT</version>
	<packaging>pom</packaging>

	<name>Membership</name>
	<description>Cluster membership for Spring Boot, wire-compatible with HashiCorp memberlist</description>

	<licenses>
		<license>
			<name>Apache License, Version 2.0</name>
			<url>https://www.apache.org/licenses/LICENSE-2.0</url>
			<distribution>repo</distribution>
		</license>
	</licenses>
	<developers>
		<developer>
			<name>The maintainers of Membership</name>
		</developer>
	</developers>

	<modules>
		<module>src/modules/bom</module>
		<module>src/testing/test-support</module>
		<module>membership-core</module>
		<module>src/modules/simulation</module>
		<module>membership-spring-boot-starter</module>
		<module>src/modules/remedies</module>
		<module>src/modules/starter-test</module>
		<module>src/modules/leadership</module>
		<module>src/modules/bus</module>
		<module>src/modules/console</module>
		<module>sample-app</module>
		<module>src/samples/stock</module>
		<module>src/samples/shop</module>
		<module>src/samples/memberlist</module>
		<module>src/samples/leader</module>
		<module>src/benchmarks/jmh</module>
		<module>src/benchmarks/application</module>
	</modules>

	<properties>
		<!-- Fixed: builds of the same commit produce the same bytes. -->
		<project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>
		<java.version>17</java.version>
		<maven.compiler.release>${java.version}</maven.compiler.release>
		<maven.compiler.parameters>true</maven.compiler.parameters>
		<maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
		<project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
		<project.reporting.outputEncoding>UTF-8</project.reporting.outputEncoding>

		<spring-boot.version>4.1.1</spring-boot.version>
		<!-- Version 4.1.1 cannot be resolved. The processor writes an index at build time; nothing depends on it at run time. -->
		<spring-boot-autoconfigure-processor.version>4.1.0</spring-boot-autoconfigure-processor.version>
		<!-- The newest release that resolves completely; it supports Boot 4.0 and 4.1. -->
		<spring-cloud-commons.version>5.0.2</spring-cloud-commons.version>
		<spring-boot-admin.version>4.1.5</spring-boot-admin.version>
		<spring-retry.version>2.0.13</spring-retry.version>
		<helm-java.version>0.0.21</helm-java.version>
		<axe-core.version>4.6.3</axe-core.version>
		<!-- Consensus, for membership-leadership. -->
		<ratis.version>3.2.2</ratis.version>
		<shedlock.version>7.10.1</shedlock.version>
		<msgpack.version>0.9.12</msgpack.version>
		<re2j.version>1.8</re2j.version>
		<jmdns.version>3.6.1</jmdns.version>
		<jazzer.version>0.30.0</jazzer.version>
		<archunit.version>1.5.0</archunit.version>
		<jimfs.version>1.3.2</jimfs.version>
		<jmh.version>1.37</jmh.version>
		<!-- The last Error Prone that runs on JDK 17; from 2.43 on it needs 21. -->
		<error-prone.version>2.42.0</error-prone.version>
		<nullaway.version>0.14.3</nullaway.version>
		<checkstyle.version>12.3.1</checkstyle.version>

		<!-- interop: needs another program, a browser or root. slow: takes more than a few seconds. -Pfull runs both. -->
		<excludedGroups>interop,slow</excludedGroups>
		<!-- true: tests fail, instead of being skipped, if the Go peer, Prometheus or another program is missing. -->
		<interop.required>false</interop.required>
		<!-- Set by JaCoCo; empty here for builds that skip it. -->
		<argLine/>
		<test.heap>1g</test.heap>
		<!-- JVMs that share the test classes of a module. Each pays for its warm-up, so only large modules use two. -->
		<forkCount>1</forkCount>
		<!-- Most tests end before the optimizing compiler pays off. Long campaigns are faster with -Dtest.jit=4. -->
		<test.jit>1</test.jit>
		<!-- Further options of the JVMs that run tests. -->
		<test.options/>
		<!-- Ends a test that hangs; no test takes nearly as long. -->
		<test.timeout>20 m</test.timeout>
		<test.timeout.mode>disabled_on_debug</test.timeout.mode>
	</properties>

	<dependencyManagement>
		<dependencies>
			<!-- Imported, not a parent: the published artifacts must not inherit an application's build settings. -->
			<dependency>
				<groupId>org.springframework.boot</groupId>
				<artifactId>spring-boot-dependencies</artifactId>
				<version>${spring-boot.version}</version>
				<type>pom</type>
				<scope>import</scope>
			</dependency>
			<dependency>
				<groupId>io.membership</groupId>
				<artifactId>membership-core</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.membership</groupId>
				<artifactId>membership-simulation</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.membership</groupId>
				<artifactId>membership-remedies</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.membership</groupId>
				<artifactId>membership-spring-boot-starter</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.membership</groupId>
				<artifactId>membership-leadership</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.membership</groupId>
				<artifactId>membership-bus</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.membership</groupId>
				<artifactId>membership-console</artifactId>
				<version>${project.version}</version>
			</dependency>
			<dependency>
				<groupId>io.membership</groupId>
				<artifactId>membership-spring-boot-starter-test</artifactId>
				<version>${project.version}</version>
				<scope>test</scope>
			</dependency>
			<dependency>
				<groupId>io.membership</groupId>
				<artifactId>membership-test-support</artifactId>
				<version>${project.version}</version>
				<scope>test</scope>
			</dependency>
			<!-- Optional, for applications that use Spring Cloud's service discovery. -->
			<dependency>
				<groupId>org.springframework.cloud</groupId>
				<artifactId>spring-cloud-commons</artifactId>
				<version>${spring-cloud-commons.version}</version>
			</dependency>
			<dependency>
				<groupId>org.springframework.cloud</groupId>
				<artifactId>spring-cloud-context</artifactId>
				<version>${spring-cloud-commons.version}</version>
			</dependency>
			<dependency>
				<groupId>org.springframework.cloud</groupId>
				<artifactId>spring-cloud-loadbalancer</artifactId>
				<version>${spring-cloud-commons.version}</version>
			</dependency>
			<dependency>
				<groupId>org.springframework.retry</groupId>
				<artifactId>spring-retry</artifactId>
				<version>${spring-retry.version}</version>
			</dependency>
			<dependency>
				<groupId>org.apache.ratis</groupId>
				<artifactId>ratis-server</artifactId>
				<version>${ratis.version}</version>
			</dependency>
			<dependency>
				<groupId>org.apache.ratis</groupId>
				<artifactId>ratis-grpc</artifactId>
				<version>${ratis.version}</version>
			</dependency>
			<dependency>
				<groupId>org.apache.ratis</groupId>
				<artifactId>ratis-metrics-default</artifactId>
				<version>${ratis.version}</version>
			</dependency>
			<dependency>
				<groupId>com.google.errorprone</groupId>
				<artifactId>error_prone_annotations</artifactId>
				<version>${error-prone.version}</version>
			</dependency>
			<!-- Optional, for applications whose scheduled methods use ShedLock. -->
			<dependency>
				<groupId>net.javacrumbs.shedlock</groupId>
				<artifactId>shedlock-core</artifactId>
				<version>${shedlock.version}</version>
			</dependency>
			<!-- For tests only: the core reads and writes msgpack itself. -->
			<dependency>
				<groupId>org.msgpack</groupId>
				<artifactId>msgpack-core</artifactId>
				<version>${msgpack.version}</version>
			</dependency>
			<!-- For tests only: the rules of accessibility that the console keeps. -->
			<dependency>
				<groupId>org.webjars.npm</groupId>
				<artifactId>axe-core</artifactId>
				<version>${axe-core.version}</version>
			</dependency>
			<!-- Serf's tag filters are RE2 expressions: matching takes linear time, whatever a peer sends. -->
			<dependency>
				<groupId>com.google.re2j</groupId>
				<artifactId>re2j</artifactId>
				<version>${re2j.version}</version>
			</dependency>
			<dependency>
				<groupId>org.jmdns</groupId>
				<artifactId>jmdns</artifactId>
				<version>${jmdns.version}</version>
			</dependency>
			<dependency>
				<groupId>com.code-intelligence</groupId>
				<artifactId>jazzer-junit</artifactId>
				<version>${jazzer.version}</version>
			</dependency>
			<dependency>
				<groupId>com.tngtech.archunit</groupId>
				<artifactId>archunit</artifactId>
				<version>${archunit.version}</version>
			</dependency>
			<dependency>
				<groupId>com.google.jimfs</groupId>
				<artifactId>jimfs</artifactId>
				<version>${jimfs.version}</version>
			</dependency>
			<dependency>
				<groupId>org.openjdk.jmh</groupId>
				<artifactId>jmh-core</artifactId>
				<version>${jmh.version}</version>
			</dependency>
			<dependency>
				<groupId>org.openjdk.jmh</groupId>
				<artifactId>jmh-generator-annprocess</artifactId>
				<version>${jmh.version}</version>
			</dependency>
		</dependencies>
	</dependencyManagement>

	<build>
		<pluginManagement>
			<plugins>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-enforcer-plugin</artifactId>
					<version>3.6.3</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-clean-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-resources-plugin</artifactId>
					<version>3.5.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-compiler-plugin</artifactId>
					<version>3.15.0</version>
					<configuration>
						<showWarnings>true</showWarnings>
						<showDeprecation>true</showDeprecation>
						<parameters>true</parameters>
					</configuration>
					<executions>
						<execution>
							<id>default-testCompile</id>
							<configuration>
								<!-- try: tests open resources that they do not use by name. -->
								<compilerArgs>
									<arg>-Xlint:all,-processing,-serial,-try</arg>
								</compilerArgs>
								<proc>none</proc>
							</configuration>
						</execution>
					</executions>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-surefire-plugin</artifactId>
					<version>3.5.6</version>
					<configuration>
						<argLine>@{argLine} -Xmx${test.heap} -XX:TieredStopAtLevel=${test.jit} -XX:ReservedCodeCacheSize=240m -XX:+UseSerialGC -Xms256m -XX:MetaspaceSize=128m -XX:+EnableDynamicAgentLoading --enable-native-access=ALL-UNNAMED -Djava.awt.headless=true ${test.options}</argLine>
						<trimStackTrace>false</trimStackTrace>
						<properties>
							<configurationParameters>
								junit.jupiter.execution.timeout.default = ${test.timeout}
								junit.jupiter.execution.timeout.mode = ${test.timeout.mode}
							</configurationParameters>
						</properties>
						<systemPropertyVariables>
							<membership.interop.required>${interop.required}</membership.interop.required>
						</systemPropertyVariables>
					</configuration>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-jar-plugin</artifactId>
					<version>3.5.1</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-source-plugin</artifactId>
					<version>3.4.0</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-javadoc-plugin</artifactId>
					<version>3.12.0</version>
					<configuration>
						<doclint>all,-missing</doclint>
						<failOnWarnings>true</failOnWarnings>
						<quiet>true</quiet>
					</configuration>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-shade-plugin</artifactId>
					<version>3.6.2</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-install-plugin</artifactId>
					<version>3.1.4</version>
				</plugin>
				<plugin>
					<groupId>org.apache.maven.plugins</groupId>
					<artifactId>maven-deploy-plugin</artifactId>
					<version>3.1.4</version>
				</plugin>
				<plugin>
					<groupId>org.springframework.boot</groupId>
					<artifactId>spring-boot-maven-plugin</artifactId>
					<version>${spring-boot.version}</version>
				</plugin>
				<plugin>
					<groupId>org.cyclonedx</groupId>
					<artifactId>cyclonedx-maven-plugin</artifactId>
					<version>2.9.3</version>
					<configuration>
						<projectType>library</projectType>
						<outputFormat>json</outputFormat>
						<includeTestScope>false</includeTestScope>
					</configuration>
				</plugin>
			</plugins>
		</pluginManagement>
	</build>

	<profiles>
		<!-- Static analysis: dependency rules, formatting, Javadoc, Error Prone and NullAway. Active unless -DskipTests is set. -->
		<profile>
			<id>checks</id>
			<activation>
				<property>
					<name>!skipTests</name>
				</property>
			</activation>
			<build>
				<pluginManagement>
					<plugins>
						<plugin>
							<groupId>org.apache.maven.plugins</groupId>
							<artifactId>maven-compiler-plugin</artifactId>
							<executions>
								<execution>
									<id>default-compile</id>
									<configuration>
										<!-- Disabled: ArrayRecordComponent, because no code compares wire records, which hold bytes, by
											equals; EnumOrdinal, because a wire number is the ordinal of its constant; BadImport
											and OperatorPrecedence, which are matters of taste. -->
										<!-- Lint without two categories. processing warns of each annotation that no processor
											claims, which are most. serial: a test forbids Java serialization, but events
											and exceptions inherit Serializable. -->
										<compilerArgs>
											<arg>-Xlint:all,-processing,-serial</arg>
											<arg>-Xdoclint:all,-missing</arg>
											<arg>-XDcompilePolicy=simple</arg>
											<arg>--should-stop=ifError=FLOW</arg>
											<arg>-XDaddTypeAnnotationsToSymbol=true</arg>
											<arg>-Xplugin:ErrorProne -XepDisableWarningsInGeneratedCode -XepExcludedPaths:.*/target/generated-sources/.* -Xep:ArrayRecordComponent:OFF -Xep:EnumOrdinal:OFF -Xep:BadImport:OFF -Xep:OperatorPrecedence:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
										</compilerArgs>
										<annotationProcessorPaths>
											<path>
												<groupId>com.google.errorprone</groupId>
												<artifactId>error_prone_core</artifactId>
												<version>${error-prone.version}</version>
											</path>
											<path>
												<groupId>com.uber.nullaway</groupId>
												<artifactId>nullaway</artifactId>
												<version>${nullaway.version}</version>
											</path>
										</annotationProcessorPaths>
									</configuration>
								</execution>
							</executions>
						</plugin>
					</plugins>
				</pluginManagement>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-enforcer-plugin</artifactId>
						<executions>
							<execution>
								<id>enforce</id>
								<goals>
									<goal>enforce</goal>
								</goals>
								<configuration>
									<rules>
										<requireMavenVersion>
											<version>[3.8.6,)</version>
										</requireMavenVersion>
										<requireJavaVersion>
											<version>[17,)</version>
										</requireJavaVersion>
										<dependencyConvergence/>
										<banDuplicatePomDependencyVersions/>
										<bannedDependencies>
											<searchTransitive>true</searchTransitive>
											<excludes>
												<!-- Actuator without security when spring-boot-health is missing: CVE-2026-40976. -->
												<exclude>org.springframework.boot:*:(,4.0.6)</exclude>
											</excludes>
										</bannedDependencies>
									</rules>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>io.spring.javaformat</groupId>
						<artifactId>spring-javaformat-maven-plugin</artifactId>
						<version>0.0.48</version>
						<executions>
							<execution>
								<phase>validate</phase>
								<goals>
									<goal>validate</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<!-- Requires Javadoc on each package and each public type and method, but for getters, setters and overrides.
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
								<phase>process-classes</phase>
								<goals>
									<goal>check</goal>
								</goals>
								<configuration>
									<violationSeverity>warning</violationSeverity>
									<logViolationsToConsole>true</logViolationsToConsole>
									<sourceDirectories>
										<sourceDirectory>${project.build.sourceDirectory}</sourceDirectory>
									</sourceDirectories>
									<includeResources>false</includeResources>
									<checkstyleRules>
										<module name="Checker">
											<module name="JavadocPackage"/>
											<!-- Methods in internal packages are public only to cross a package boundary. -->
											<module name="SuppressionSingleFilter">
												<property name="checks" value="MissingJavadocMethod"/>
												<property name="files" value="[/\\]internal[/\\]"/>
											</module>
											<module name="TreeWalker">
												<module name="MissingJavadocType">
													<property name="scope" value="public"/>
												</module>
												<module name="MissingJavadocMethod">
													<property name="scope" value="public"/>
													<property name="allowMissingPropertyJavadoc" value="true"/>
													<property name="allowedAnnotations" value="Override, Internal"/>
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
		</profile>
		<!-- -Pcoverage: writes target/site/jacoco in each module. -->
		<profile>
			<id>coverage</id>
			<build>
				<plugins>
					<plugin>
						<groupId>org.jacoco</groupId>
						<artifactId>jacoco-maven-plugin</artifactId>
						<version>0.8.15</version>
						<executions>
							<execution>
								<id>prepare-agent</id>
								<goals>
									<goal>prepare-agent</goal>
								</goals>
								<configuration>
									<includes>
										<include>io.membership.*</include>
									</includes>
								</configuration>
							</execution>
							<execution>
								<id>report</id>
								<phase>verify</phase>
								<goals>
									<goal>report</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<!-- -Pfull: all tests. A test fails if a program that it needs is missing. -->
		<profile>
			<id>full</id>
			<properties>
				<excludedGroups/>
				<interop.required>true</interop.required>
			</properties>
			<modules>
				<module>src/testing/compatibility</module>
			</modules>
		</profile>
		<!-- -Pcompatibility: adds only the applications on other Spring Boot versions to the default build. -->
		<profile>
			<id>compatibility</id>
			<modules>
				<module>src/testing/compatibility</module>
			</modules>
		</profile>
		<!-- A test that is selected with -Dtest runs regardless of its tags. -->
		<profile>
			<id>selected-tests</id>
			<activation>
				<property>
					<name>test</name>
				</property>
			</activation>
			<properties>
				<excludedGroups/>
			</properties>
		</profile>
		<!-- -DskipTests unbinds the test goals, because Maven downloads the test dependencies even for a skipped goal. -->
		<profile>
			<id>no-tests</id>
			<activation>
				<property>
					<name>skipTests</name>
				</property>
			</activation>
			<build>
				<plugins>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-compiler-plugin</artifactId>
						<executions>
							<execution>
								<id>default-testCompile</id>
								<phase>none</phase>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-surefire-plugin</artifactId>
						<executions>
							<execution>
								<id>default-test</id>
								<phase>none</phase>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<!-- -Ppeers: other cluster libraries that src/benchmarks/run-side-by-side.sh measures. -->
		<profile>
			<id>peers</id>
			<modules>
				<module>src/benchmarks/jvm-peers</module>
			</modules>
		</profile>
		<!-- -Dfuzz=10m: Jazzer looks for ten minutes for an input that fails. One test in each JVM. -->
		<profile>
			<id>fuzz</id>
			<activation>
				<property>
					<name>fuzz</name>
				</property>
			</activation>
			<properties>
				<jacoco.skip>true</jacoco.skip>
				<test.jit>4</test.jit>
				<!-- Jazzer applies the limit to one input, JUnit to none. -->
				<test.timeout>30 s</test.timeout>
				<test.timeout.mode>disabled</test.timeout.mode>
			</properties>
			<build>
				<pluginManagement>
					<plugins>
						<plugin>
							<groupId>org.apache.maven.plugins</groupId>
							<artifactId>maven-surefire-plugin</artifactId>
							<configuration>
								<forkCount>1</forkCount>
								<reuseForks>false</reuseForks>
								<systemPropertyVariables>
									<JAZZER_FUZZ>true</JAZZER_FUZZ>
									<jazzer.hooks>true</jazzer.hooks>
									<!-- Tracing comparisons allocates, and the tests would count that. -->
									<jazzer.trace>cov</jazzer.trace>
									<jazzer.max_duration>${fuzz}</jazzer.max_duration>
								</systemPropertyVariables>
							</configuration>
						</plugin>
					</plugins>
				</pluginManagement>
			</build>
		</profile>
		<!-- src/testing/scripts/api-changes.sh sets these properties. -->
		<profile>
			<id>api-changes</id>
			<activation>
				<property>
					<name>api.jars</name>
				</property>
			</activation>
			<build>
				<plugins>
					<plugin>
						<groupId>com.github.siom79.japicmp</groupId>
						<artifactId>japicmp-maven-plugin</artifactId>
						<version>0.27.0</version>
						<executions>
							<execution>
								<id>compare-with-release</id>
								<phase>verify</phase>
								<goals>
									<goal>cmp</goal>
								</goals>
								<configuration>
									<oldVersion>
										<file>
											<path>${api.jars}/${project.artifactId}-${api.version}.jar</path>
										</file>
									</oldVersion>
									<parameter>
										<onlyModified>true</onlyModified>
										<breakBuildBasedOnSemanticVersioning>true</breakBuildBasedOnSemanticVersioning>
										<ignoreMissingClasses>true</ignoreMissingClasses>
										<!-- Public, but no API. -->
										<excludes>
											<exclude>@io.membership.Internal</exclude>
											<exclude>io.membership.*.internal</exclude>
											<exclude>io.membership.cluster.file</exclude>
											<exclude>io.membership.cluster.snapshot</exclude>
											<exclude>io.membership.spring.agent</exclude>
											<exclude>io.membership.console.web</exclude>
											<exclude>io.membership.spring.discovery</exclude>
											<exclude>io.membership.spring.lifecycle</exclude>
											<exclude>io.membership.spring.metrics</exclude>
											<exclude>io.membership.spring.web</exclude>
										</excludes>
									</parameter>
								</configuration>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
		<!-- What a release ships besides the jars. src/docs/releasing.md describes how to publish it. -->
		<profile>
			<id>release</id>
			<build>
				<plugins>
					<!-- Maven Central refuses artifacts without these. -->
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-enforcer-plugin</artifactId>
						<executions>
							<execution>
								<id>metadata-is-there</id>
								<phase>verify</phase>
								<goals>
									<goal>enforce</goal>
								</goals>
								<configuration>
									<rules>
										<requireProperty>
											<property>project.url</property>
											<message>Add url to the root pom.xml: the address of the project.</message>
										</requireProperty>
										<requireProperty>
											<property>project.scm.url</property>
											<message>Add scm to the root pom.xml: the address of the repository.</message>
										</requireProperty>
									</rules>
								</configuration>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.cyclonedx</groupId>
						<artifactId>cyclonedx-maven-plugin</artifactId>
						<executions>
							<execution>
								<phase>package</phase>
								<goals>
									<goal>makeBom</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-source-plugin</artifactId>
						<executions>
							<execution>
								<goals>
									<goal>jar-no-fork</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-javadoc-plugin</artifactId>
						<executions>
							<execution>
								<goals>
									<goal>jar</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
					<plugin>
						<groupId>org.apache.maven.plugins</groupId>
						<artifactId>maven-gpg-plugin</artifactId>
						<version>3.2.8</version>
						<executions>
							<execution>
								<goals>
									<goal>sign</goal>
								</goals>
							</execution>
						</executions>
					</plugin>
				</plugins>
			</build>
		</profile>
	</profiles>
</project>
