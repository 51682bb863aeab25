<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>dev.detsim</groupId>
  <artifactId>all-modules</artifactId>
  <version>0.1.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>all-modules</name>
  <description>Every module that the root does not always build, for the profiles lint, slow, proof and quick</description>
  <modules>
    <module>../integrations/detsim-bom</module>
    <module>../integrations/detsim-servers-common</module>
    <module>../integrations/detsim-testcontainers</module>
    <module>../raft-sample</module>
    <module>../integrations/detsim-maven-plugin</module>
    <module>../integrations/with-c-compiler</module>
    <module>../integrations/detsim-kafka</module>
    <module>world-tests</module>
    <module>runner-tests</module>
    <module>viewer-tests</module>
    <module>repository-tests</module>
    <module>ci</module>
    <module>../integrations/detsim-gradle-plugin</module>
    <module>../integrations/detsim-gradle-plugin/marker</module>
    <module>../integrations/detsim-spark</module>
    <module>build-tests</module>
    <module>libraries</module>
    <module>programs</module>
    <module>benchmarks</module>
    <module>suites</module>
    <module>services</module>
    <module>jepsen</module>
    <module>systems</module>
    <module>engines</module>
    <module>example-spring</module>
    <module>example-orders</module>
    <module>example-grpc</module>
    <module>example-lint</module>
    <module>workloads</module>
  </modules>
</project>
