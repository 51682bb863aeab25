package dev.detsim.programs;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.GreenMailUtil;
import com.icegreen.greenmail.util.ServerSetup;
import jakarta.mail.Folder;
import jakarta.mail.Message;
import jakarta.mail.Session;
import jakarta.mail.Store;
import java.util.ArrayList;
import java.util.List;

/** Mails that go to a server by SMTP and are fetched from it by IMAP. */
public final class GreenMailProgram implements Program {
    @Override
    public String run(long seed) throws Exception {
        GreenMail mail = new GreenMail(new ServerSetup[] {setup(ServerSetup.PROTOCOL_SMTP),
            setup(ServerSetup.PROTOCOL_IMAP)});
        mail.start();
        try {
            mail.setUser("ann@example.com", "ann", "secret");
            for (int i = 0; i < 2; i++) {
                GreenMailUtil.sendTextEmail("ann@example.com", "bob@example.com", "invoice " + i,
                        "amount " + seed * i, mail.getSmtp().getServerSetup());
            }
            return received(mail);
        } finally {
            mail.stop();
        }
    }

    private static ServerSetup setup(String protocol) {
        return new ServerSetup(0, "127.0.0.1", protocol);
    }

    private static String received(GreenMail mail) throws Exception {
        Session session = mail.getImap().createSession();
        try (Store store = session.getStore("imap")) {
            store.connect("127.0.0.1", mail.getImap().getPort(), "ann", "secret");
            try (Folder inbox = store.getFolder("INBOX")) {
                inbox.open(Folder.READ_ONLY);
                List<String> mails = new ArrayList<>();
                for (Message message : inbox.getMessages()) {
                    mails.add(message.getSubject() + ": " + message.getContent().toString().strip());
                }
                return mails.toString();
            }
        }
    }
}
