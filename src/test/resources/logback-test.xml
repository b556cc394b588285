<configuration>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level %msg %kvp%n</pattern>
    </encoder>
  </appender>
  <logger name="io.vertx.ext.web.handler.sockjs" level="OFF"/>
  <logger name="io.vertx.core.eventbus.impl.MessageConsumerImpl" level="ERROR"/>
  <root level="WARN">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
