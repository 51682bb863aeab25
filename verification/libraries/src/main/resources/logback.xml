<?xml version="1.0" encoding="UTF-8"?>
<!-- Kafka and Netty say nothing; what LogbackWork logs goes to appenders of its own. -->
<configuration>
  <root level="OFF"/>
</configuration>
