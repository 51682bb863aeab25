#!/usr/bin/env bash
# A client that subscribes to "/topic/*" while the first message to "/topic/news" is on its way never gets a message to that topic.
#
# Version: Spring Framework 7.1.0, module spring-messaging (seen in 7.0.11, too), on JDK 17.
# Behaviour: the simple broker keeps in a cache who gets the messages of a destination. It fills the cache at the first message. Who
#   subscribes to a pattern meanwhile is neither among those that were looked at, nor added to the cache, whose entry is not there
#   yet. So all later messages to that destination pass the client by, while it gets those to others.
#   The other way round, a client that leaves at that moment stays in the cache.
# Who meets it: STOMP applications with enableSimpleBroker whose clients subscribe to patterns such as "/topic/price.stock.*". The
#   more subscriptions there are, the longer that first message takes: with 1,000 of them, it missed one new client in ten.
# Way out: subscribe to destinations without patterns, or use a broker of its own (enableStompBrokerRelay).
# Output seen:
#   topics that a new client has missed: 3
#   another message to the same topic reaches it: false
#   a message to another topic reaches it: true
#
# Exits with 0 while that is so. Needs bash, a JDK from 17, and Maven.
set -euo pipefail

dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT
cd "$dir"

cat > Subscribers.java <<'JAVA'
import org.springframework.messaging.Message;
import org.springframework.messaging.simp.SimpMessageHeaderAccessor;
import org.springframework.messaging.simp.SimpMessageType;
import org.springframework.messaging.simp.broker.DefaultSubscriptionRegistry;
import org.springframework.messaging.support.MessageBuilder;

class Subscribers {
    static final DefaultSubscriptionRegistry REGISTRY = new DefaultSubscriptionRegistry();

    public static void main(String[] args) throws Exception {
        for (int i = 0; i < 1000; i++) {
            subscribe("client " + i);
        }
        int missed = 0;
        int last = -1;
        for (int i = 0; i < 1000 && missed < 3; i++) {
            String client = "new " + i;
            Thread subscribing = new Thread(() -> subscribe(client));
            subscribing.start();
            reaches(client, "/topic/" + i); // the first message
            subscribing.join();
            if (!reaches(client, "/topic/" + i)) {
                missed++;
                last = i;
            }
        }
        System.out.println("topics that a new client has missed: " + missed);
        System.out.println("another message to the same topic reaches it: " + reaches("new " + last, "/topic/" + last));
        System.out.println("a message to another topic reaches it: " + reaches("new " + last, "/topic/other"));
    }

    static void subscribe(String client) {
        REGISTRY.registerSubscription(message(SimpMessageType.SUBSCRIBE, client, "/topic/*"));
    }

    static boolean reaches(String client, String destination) {
        Message<?> message = message(SimpMessageType.MESSAGE, "sender", destination);
        return REGISTRY.findSubscriptions(message).containsKey(client);
    }

    static Message<?> message(SimpMessageType type, String client, String destination) {
        SimpMessageHeaderAccessor headers = SimpMessageHeaderAccessor.create(type);
        headers.setSessionId(client);
        headers.setSubscriptionId("1");
        headers.setDestination(destination);
        return MessageBuilder.createMessage("", headers.getMessageHeaders());
    }
}
JAVA

cat > pom.xml <<XML
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>findings</groupId><artifactId>subscribers</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>org.springframework</groupId><artifactId>spring-messaging</artifactId><version>${SPRING:-7.1.0}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework</groupId><artifactId>spring-context</artifactId><version>${SPRING:-7.1.0}</version>
    </dependency>
  </dependencies>
</project>
XML
mvn --quiet --batch-mode org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies -DoutputDirectory="$dir/jars"

seen=$(java -cp "jars/*" Subscribers.java)
echo "$seen"
if [[ $seen != *"same topic reaches it: false"* || $seen != *"another topic reaches it: true"* ]]; then
    echo "CHANGED: no new client misses a topic." >&2
    exit 1
fi
echo "As described: the broker skips a client for good."
