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
  <artifactId>programs</artifactId>
  <name>programs</name>
  <description>Tests that programs built on popular libraries give the same results with and without simulation</description>

  <properties>
    <forkCount>${largeModule.forks}</forkCount>
    <groups>${slowModule.groups}</groups>
    <!-- Used here only. -->
    <activemq.version>6.3.3</activemq.version>
    <awaitility.version>4.4.0</awaitility.version>
    <cglib.version>3.3.0</cglib.version>
    <clojure.version>1.12.7</clojure.version>
    <conscrypt.version>2.5.2</conscrypt.version>
    <derby.version>10.17.1.0</derby.version>
    <dropwizard-metrics.version>4.2.39</dropwizard-metrics.version>
    <greenmail.version>2.1.13</greenmail.version>
    <grpc.version>1.86.0</grpc.version>
    <!-- For GrpcTwinsTest, which needs one that is two years old. -->
    <old-grpc.version>1.69.0</old-grpc.version>
    <hazelcast.version>5.7.0</hazelcast.version>
    <hikaricp.version>7.0.2</hikaricp.version>
    <hsqldb.version>2.7.4</hsqldb.version>
    <httpclient.version>5.6.5</httpclient.version>
    <httpcore.version>5.4.4</httpcore.version>
    <je.version>18.3.12</je.version>
    <jetty.version>12.1.15</jetty.version>
    <jgroups.version>5.5.7.Final</jgroups.version>
    <jraft.version>1.4.1</jraft.version>
    <kafka.version>4.4.0</kafka.version>
    <lmdb.version>0.9.1</lmdb.version>
    <log4j.version>2.26.1</log4j.version>
    <lucene.version>10.5.2</lucene.version>
    <lz4.version>1.11.2</lz4.version>
    <netty.version>4.2.21.Final</netty.version>
    <okhttp.version>5.5.1</okhttp.version>
    <pekko.version>1.7.0</pekko.version>
    <quartz.version>2.5.2</quartz.version>
    <ratis.version>3.2.2</ratis.version>
    <rhino.version>1.9.2</rhino.version>
    <!-- That of Kafka Streams. -->
    <rocksdb.version>10.1.3</rocksdb.version>
    <snappy.version>1.1.10.7</snappy.version>
    <mockito.version>5.24.0</mockito.version>
    <spring.version>7.0.11</spring.version>
    <spring-boot.version>4.1.3</spring-boot.version>
    <sqlite.version>3.50.3.0</sqlite.version>
    <tape.version>2.0.0-beta1</tape.version>
    <thrift.version>0.25.0</thrift.version>
    <undertow.version>2.4.4.Final</undertow.version>
    <vertx.version>5.2.3</vertx.version>
    <xodus.version>2.0.1</xodus.version>
    <zookeeper.version>3.9.6</zookeeper.version>
    <zstd.version>1.5.7-17</zstd.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <!-- gRPC asks for an older one. -->
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <!-- Thrift asks for an older one than Apache's client. -->
      <dependency><groupId>org.apache.httpcomponents.core5</groupId><artifactId>httpcore5</artifactId><version>${httpcore.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${spring.version}</version></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <dependency><groupId>org.apache.logging.log4j</groupId><artifactId>log4j-core</artifactId><version>${log4j.version}</version></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
    <dependency><groupId>org.apache.derby</groupId><artifactId>derby</artifactId><version>${derby.version}</version></dependency>
    <dependency><groupId>org.apache.lucene</groupId><artifactId>lucene-core</artifactId><version>${lucene.version}</version></dependency>
    <dependency><groupId>org.clojure</groupId><artifactId>clojure</artifactId><version>${clojure.version}</version></dependency>
    <dependency><groupId>com.icegreen</groupId><artifactId>greenmail</artifactId><version>${greenmail.version}</version></dependency>
    <dependency><groupId>org.apache.activemq</groupId><artifactId>activemq-broker</artifactId><version>${activemq.version}</version></dependency>
    <dependency><groupId>org.quartz-scheduler</groupId><artifactId>quartz</artifactId><version>${quartz.version}</version></dependency>
    <dependency><groupId>org.hsqldb</groupId><artifactId>hsqldb</artifactId><version>${hsqldb.version}</version></dependency>
    <dependency><groupId>com.sleepycat</groupId><artifactId>je</artifactId><version>${je.version}</version></dependency>
    <dependency><groupId>com.squareup.tape2</groupId><artifactId>tape</artifactId><version>${tape.version}</version></dependency>
    <dependency><groupId>org.mozilla</groupId><artifactId>rhino</artifactId><version>${rhino.version}</version></dependency>
    <dependency><groupId>org.apache.thrift</groupId><artifactId>libthrift</artifactId><version>${thrift.version}</version></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http</artifactId><version>${netty.version}</version></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId><version>${grpc.version}</version></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-stub</artifactId><version>${grpc.version}</version></dependency>
    <dependency><groupId>io.vertx</groupId><artifactId>vertx-web-client</artifactId><version>${vertx.version}</version></dependency>
    <dependency><groupId>com.hazelcast</groupId><artifactId>hazelcast</artifactId><version>${hazelcast.version}</version></dependency>
    <dependency><groupId>org.apache.pekko</groupId><artifactId>pekko-remote_2.13</artifactId><version>${pekko.version}</version></dependency>
    <dependency><groupId>io.undertow</groupId><artifactId>undertow-core</artifactId><version>${undertow.version}</version></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2</artifactId><version>${h2.version}</version></dependency>
    <dependency><groupId>com.zaxxer</groupId><artifactId>HikariCP</artifactId><version>${hikaricp.version}</version></dependency>
    <dependency><groupId>org.eclipse.jetty</groupId><artifactId>jetty-server</artifactId><version>${jetty.version}</version></dependency>
    <dependency><groupId>org.eclipse.jetty.http2</groupId><artifactId>jetty-http2-server</artifactId><version>${jetty.version}</version></dependency>
    <dependency><groupId>com.squareup.okhttp3</groupId><artifactId>okhttp-jvm</artifactId><version>${okhttp.version}</version></dependency>
    <dependency><groupId>org.apache.httpcomponents.client5</groupId><artifactId>httpclient5</artifactId><version>${httpclient.version}</version></dependency>
    <dependency><groupId>org.jgroups</groupId><artifactId>jgroups</artifactId><version>${jgroups.version}</version></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-server</artifactId><version>${ratis.version}</version></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-netty</artifactId><version>${ratis.version}</version></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-client</artifactId><version>${ratis.version}</version></dependency>
    <dependency><groupId>org.apache.ratis</groupId><artifactId>ratis-metrics-default</artifactId><version>${ratis.version}</version></dependency>
    <dependency>
      <groupId>com.alipay.sofa</groupId>
      <artifactId>jraft-core</artifactId>
      <version>${jraft.version}</version>
      <exclusions>
        <!-- An older one, all in one jar. -->
        <exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- SOFAJRaft needs these classes even where it does without the native library. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId><version>${netty.version}</version></dependency>
    <dependency>
      <groupId>org.apache.zookeeper</groupId>
      <artifactId>zookeeper</artifactId>
      <version>${zookeeper.version}</version>
      <exclusions>
        <!-- An older one, for servers and clients that are told to use it. -->
        <exclusion><groupId>io.netty</groupId><artifactId>*</artifactId></exclusion>
      </exclusions>
    </dependency>
    <!-- ZooKeeper's servers need these two, but do not say so. -->
    <dependency><groupId>org.xerial.snappy</groupId><artifactId>snappy-java</artifactId><version>${snappy.version}</version></dependency>
    <dependency><groupId>io.dropwizard.metrics</groupId><artifactId>metrics-core</artifactId><version>${dropwizard-metrics.version}</version></dependency>
    <!-- Native libraries. Those of Kafka are at hand for its own classes only, unless they are named. -->
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-clients</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka_2.13</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-server</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>org.apache.kafka</groupId><artifactId>kafka-streams-test-utils</artifactId><version>${kafka.version}</version></dependency>
    <dependency><groupId>com.github.luben</groupId><artifactId>zstd-jni</artifactId><version>${zstd.version}</version></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId><version>${lz4.version}</version></dependency>
    <dependency><groupId>org.conscrypt</groupId><artifactId>conscrypt-openjdk-uber</artifactId><version>${conscrypt.version}</version></dependency>
    <dependency><groupId>org.lmdbjava</groupId><artifactId>lmdbjava</artifactId><version>${lmdb.version}</version></dependency>
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId><version>${rocksdb.version}</version></dependency>
    <dependency><groupId>org.xerial</groupId><artifactId>sqlite-jdbc</artifactId><version>${sqlite.version}</version></dependency>
    <!-- Behind OkHttp, which needs a newer Kotlin. -->
    <dependency><groupId>org.jetbrains.xodus</groupId><artifactId>xodus-environment</artifactId><version>${xodus.version}</version></dependency>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>detsim-junit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.detsim</groupId><artifactId>test-kit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.junit.platform</groupId><artifactId>junit-platform-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot</artifactId><version>${spring-boot.version}</version><scope>test</scope></dependency>
    <dependency><groupId>cglib</groupId><artifactId>cglib</artifactId><version>${cglib.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.mockito</groupId><artifactId>mockito-core</artifactId><version>${mockito.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.jacoco</groupId><artifactId>org.jacoco.agent</artifactId><classifier>runtime</classifier><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <compilerArgs combine.children="append">
            <!-- Derby's manifest names jars that are not there. -->
            <arg>-Xlint:-path</arg>
          </compilerArgs>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>old-grpc</id>
            <phase>process-test-classes</phase>
            <goals><goal>copy</goal></goals>
            <configuration>
              <artifactItems>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-api</artifactId><version>${old-grpc.version}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-core</artifactId><version>${old-grpc.version}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-netty-shaded</artifactId><version>${old-grpc.version}</version></artifactItem>
                <artifactItem><groupId>io.grpc</groupId><artifactId>grpc-util</artifactId><version>${old-grpc.version}</version></artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.directory}/old-grpc</outputDirectory>
              <stripVersion>true</stripVersion>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>@{argLine} "-javaagent:${project.basedir}/../../detsim-agent/target/detsim-agent.jar"</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
