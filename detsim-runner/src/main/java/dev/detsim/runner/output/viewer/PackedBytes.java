package dev.detsim.runner.output.viewer;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Base64;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;

/** Bytes within a page: compressed with zlib, in the letters of Base64, of which none means anything to HTML. */
final class PackedBytes {
    private PackedBytes() {
    }

    /** Takes the bytes; {@code page} has all of them when this is closed, and stays open. */
    static OutputStream to(Appendable page) {
        OutputStream letters = Base64.getEncoder().wrap(new Letters(page));
        return new BufferedOutputStream(new DeflaterOutputStream(letters, new Deflater(Deflater.BEST_SPEED)));
    }

    private static final class Letters extends OutputStream {
        private final Appendable page;

        Letters(Appendable page) {
            this.page = page;
        }

        @Override
        public void write(int letter) throws IOException {
            page.append((char) letter);
        }

        @Override
        public void write(byte[] letters, int from, int length) throws IOException {
            page.append(new String(letters, from, length, ISO_8859_1));
        }
    }
}
