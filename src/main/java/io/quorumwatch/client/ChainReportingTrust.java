package io.quorumwatch.client;

import io.vertx.core.Vertx;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;

/** Trusts exactly what its superclass does. A rejection also says if the server sent no intermediate certificate, which the JDK omits. */
final class ChainReportingTrust extends PemTrustOptions {

    ChainReportingTrust(PemTrustOptions authorities) {
        super(authorities);
    }

    @Override
    public PemTrustOptions copy() {
        return new ChainReportingTrust(this);
    }

    @Override
    public TrustManagerFactory getTrustManagerFactory(Vertx vertx) throws Exception {
        TrustManagerFactory factory = super.getTrustManagerFactory(vertx);
        return factory.getTrustManagers()[0] instanceof X509ExtendedTrustManager manager
                ? TrustOptions.wrap(new Manager(manager)).getTrustManagerFactory(vertx)
                : factory;
    }

    private static final class Manager extends X509ExtendedTrustManager {

        private final X509ExtendedTrustManager delegate;

        Manager(X509ExtendedTrustManager delegate) {
            this.delegate = delegate;
        }

        private static CertificateException explain(CertificateException rejected, X509Certificate[] chain) {
            X500Principal issuer = chain[0].getIssuerX500Principal();
            boolean lacksIssuer = rejected.getCause() instanceof CertPathBuilderException
                    && chain.length == 1
                    && !issuer.equals(chain[0].getSubjectX500Principal());
            return lacksIssuer ? new MissingIssuerException(rejected) : rejected;
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            try {
                delegate.checkServerTrusted(chain, authType);
            } catch (CertificateException rejected) {
                throw explain(rejected, chain);
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            try {
                delegate.checkServerTrusted(chain, authType, socket);
            } catch (CertificateException rejected) {
                throw explain(rejected, chain);
            }
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            try {
                delegate.checkServerTrusted(chain, authType, engine);
            } catch (CertificateException rejected) {
                throw explain(rejected, chain);
            }
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType) throws CertificateException {
            delegate.checkClientTrusted(chain, authType);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, Socket socket)
                throws CertificateException {
            delegate.checkClientTrusted(chain, authType, socket);
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String authType, SSLEngine engine)
                throws CertificateException {
            delegate.checkClientTrusted(chain, authType, engine);
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return delegate.getAcceptedIssuers();
        }
    }
}
