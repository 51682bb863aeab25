<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.detsim</groupId>
    <artifactId>detsim-parent</artifactId>
    <version>0.1.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>suites</artifactId>
  <name>suites</name>
  <description>Runs unmodified test suites of other projects with and without simulation, and compares the results</description>

  <properties>
    <groups>${slowModule.groups}</groups>
    <!-- Used here only. -->
    <ratis.version>3.2.2</ratis.version>
    <agroal.version>3.2.1</agroal.version>
    <awaitility.version>4.4.0</awaitility.version>
    <cglib.version>3.3.0</cglib.version>
    <commons-dbcp.version>2.14.0</commons-dbcp.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-lang.version>3.20.0</commons-lang.version>
    <commons-pool.version>2.12.1</commons-pool.version>
    <curator.version>5.9.0</curator.version>
    <dropwizard-metrics.version>4.2.39</dropwizard-metrics.version>
    <easymock.version>5.5.0</easymock.version>
    <eventbus.version>3.3.1</eventbus.version>
    <expiringmap.version>0.5.11</expiringmap.version>
    <failsafe.version>3.3.2</failsafe.version>
    <httpcore.version>4.4.16</httpcore.version>
    <hutool.version>5.8.41</hutool.version>
    <jimfs.version>1.3.0</jimfs.version>
    <mockito.version>5.24.0</mockito.version>
    <netty.version>4.2.21.Final</netty.version>
    <ratelimitj.version>0.7.0</ratelimitj.version>
    <spring.version>7.0.11</spring.version>
    <spring-integration.version>7.0.8</spring-integration.version>
    <tomcat.version>11.0.2</tomcat.version>
    <wisp.version>2.5.0</wisp.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- ZooKeeper asks for an older one. -->
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-launcher</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
    <!-- The suites, and what they test. -->
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-dbcp2</artifactId><version>${commons-dbcp.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-dbcp2</artifactId><version>${commons-dbcp.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version><scope>test</scope></dependency>
    <dependency><groupId>commons-io</groupId><artifactId>commons-io</artifactId><version>${commons-io.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>${commons-lang.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-lang3</artifactId><version>${commons-lang.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-pool2</artifactId><version>${commons-pool.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-pool2</artifactId><version>${commons-pool.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>${curator.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-recipes</artifactId><version>${curator.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.httpcomponents</groupId><artifactId>httpcore</artifactId><version>${httpcore.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.httpcomponents</groupId><artifactId>httpcore</artifactId><version>${httpcore.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>${netty.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport</artifactId><version>${netty.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-test</artifactId><version>${ratis.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-common</artifactId><version>${ratis.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-grpc</artifactId><version>${ratis.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-netty</artifactId><version>${ratis.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version><scope>test</scope></dependency>
    <!-- Libraries that several threads use. -->
    <dependency><groupId>io.agroal</groupId><artifactId>agroal-pool</artifactId><version>${agroal.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.greenrobot</groupId><artifactId>eventbus-java</artifactId><version>${eventbus.version}</version><scope>test</scope></dependency>
    <dependency><groupId>net.jodah</groupId><artifactId>expiringmap</artifactId><version>${expiringmap.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.failsafe</groupId><artifactId>failsafe</artifactId><version>${failsafe.version}</version><scope>test</scope></dependency>
    <dependency><groupId>cn.hutool</groupId><artifactId>hutool-cache</artifactId><version>${hutool.version}</version><scope>test</scope></dependency>
    <dependency><groupId>es.moki.ratelimitj</groupId><artifactId>ratelimitj-inmemory</artifactId><version>${ratelimitj.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-messaging</artifactId><version>${spring.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.integration</groupId><artifactId>spring-integration-core</artifactId><version>${spring-integration.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.coreoz</groupId><artifactId>wisp</artifactId><version>${wisp.version}</version><scope>test</scope></dependency>
    <!-- What the suites need besides. -->
    <dependency><groupId>org.junit.vintage</groupId><artifactId>junit-vintage-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-framework</artifactId><version>${curator.version}</version><classifier>tests</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.apache.curator</groupId><artifactId>curator-test</artifactId><version>${curator.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>${dropwizard-metrics.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.apache.tomcat</groupId><artifactId>tomcat-catalina</artifactId><version>${tomcat.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${h2.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version><scope>test</scope></dependency>
    <dependency><groupId>cglib</groupId><artifactId>cglib</artifactId><version>${cglib.version}</version><scope>test</scope></dependency>
    <dependency><groupId>com.google.jimfs</groupId><artifactId>jimfs</artifactId><version>${jimfs.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${spring.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-jdbc</artifactId><version>${spring.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-test</artifactId><version>${spring.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.easymock</groupId><artifactId>easymock</artifactId><version>${easymock.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-junit-jupiter</artifactId><version>${mockito.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- There are tests only, and so no folder of main classes. -->
            <arg>-Xlint:-path</arg>
          </compilerArgs>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
