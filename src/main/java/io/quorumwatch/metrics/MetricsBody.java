package io.quorumwatch.metrics;

import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** A snapshot in one format and encoding. Each write produces the same bytes. */
record MetricsBody(MetricSnapshots snapshot, MetricsFormat format, boolean gzip) {

    private static final ExpositionFormats WRITERS = ExpositionFormats.init();

    /** Writes the body and closes the stream, also after a failure. */
    void writeTo(OutputStream target) throws IOException {
        try (OutputStream out = gzip ? new FastGzip(target) : target) {
            WRITERS.findWriter(format.contentType()).write(out, snapshot);
        }
    }

    /** Costs as much as a write. */
    long length() throws IOException {
        ByteCounter counter = new ByteCounter();
        writeTo(counter);
        return counter.bytes;
    }

    private static final class ByteCounter extends OutputStream {
        private long bytes;

        @Override
        public void write(int value) {
            bytes++;
        }

        @Override
        public void write(byte[] data, int offset, int length) {
            bytes += length;
        }
    }

    /** Exposition text is so repetitive that the fastest level already compresses it well. */
    private static final class FastGzip extends GZIPOutputStream {
        private FastGzip(OutputStream out) throws IOException {
            super(out, 8192);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
