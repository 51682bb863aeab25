<configuration>
  <conversionRule conversionWord="sim" class="dev.detsim.junit.logback.SimConverter"/>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%sim %level %msg%n</pattern></encoder>
  </appender>
  <appender name="FILE" class="ch.qos.logback.core.FileAppender">
    <file>/log/app.log</file>
    <encoder><pattern>%level %msg%n</pattern></encoder>
  </appender>
  <appender name="LIST" class="ch.qos.logback.core.read.ListAppender"/>
  <logger name="audit" additivity="false"><appender-ref ref="FILE"/></logger>
  <root level="INFO">
    <appender-ref ref="CONSOLE"/>
    <appender-ref ref="FILE"/>
    <appender-ref ref="LIST"/>
  </root>
</configuration>
