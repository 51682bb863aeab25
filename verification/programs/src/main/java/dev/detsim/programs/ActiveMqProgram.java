package dev.detsim.programs;

import jakarta.jms.Connection;
import jakarta.jms.JMSException;
import jakarta.jms.MessageConsumer;
import jakarta.jms.MessageProducer;
import jakarta.jms.Queue;
import jakarta.jms.Session;
import jakarta.jms.TextMessage;
import java.util.ArrayList;
import java.util.List;
import org.apache.activemq.ActiveMQConnectionFactory;
import org.apache.activemq.broker.BrokerService;

/** An ActiveMQ broker, and a producer and a consumer that talk to it over TCP. */
public final class ActiveMqProgram implements Program {
    private static final int MESSAGES = 10;

    @Override
    public String run(long seed) throws Exception {
        BrokerService broker = new BrokerService();
        broker.setPersistent(false);
        broker.setUseJmx(false);
        broker.setUseShutdownHook(false);
        String address = broker.addConnector("tcp://127.0.0.1:0").getPublishableConnectString();
        broker.start();
        broker.waitUntilStarted();
        try {
            return String.join(" ", Crew.all(2, member -> talk(address, member, seed)));
        } finally {
            broker.stop();
            broker.waitUntilStopped();
        }
    }

    private static String talk(String address, int member, long seed) throws JMSException {
        try (Connection connection = new ActiveMQConnectionFactory(address).createConnection()) {
            connection.start();
            Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
            Queue orders = session.createQueue("orders");
            return member == 0 ? send(session, orders, seed) : receive(session, orders);
        }
    }

    private static String send(Session session, Queue orders, long seed) throws JMSException {
        MessageProducer producer = session.createProducer(orders);
        for (int i = 0; i < MESSAGES; i++) {
            producer.send(session.createTextMessage(String.valueOf(seed * i)));
        }
        return "sent";
    }

    private static String receive(Session session, Queue orders) throws JMSException {
        MessageConsumer consumer = session.createConsumer(orders);
        List<String> texts = new ArrayList<>();
        while (texts.size() < MESSAGES) {
            texts.add(((TextMessage) consumer.receive()).getText());
        }
        return texts.toString();
    }
}
