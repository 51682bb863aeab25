<configuration>
  <appender name="NOWHERE" class="ch.qos.logback.core.helpers.NOPAppender"/>
  <!-- Each process starts its own, with its thread. -->
  <appender name="ASYNC" class="ch.qos.logback.classic.AsyncAppender">
    <queueSize>2</queueSize>
    <appender-ref ref="NOWHERE"/>
  </appender>
  <logger name="orders" level="INFO">
    <appender-ref ref="ASYNC"/>
  </logger>
  <root level="OFF"/>
</configuration>
