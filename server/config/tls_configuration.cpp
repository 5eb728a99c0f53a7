#include "server/config/tls_configuration.h"

#include "shared/codec/plain_bytes.h"
#include "shared/core/private_file.h"
#include "shared/crypto/key_match.h"

#include <QFile>
#include <QSslCertificate>
#include <QSslDiffieHellmanParameters>
#include <QSslKey>

namespace sb::config {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

constexpr qint64 largestFile = 1024 * 1024;

/// Mozilla's intermediate recommendation without finite-field Diffie-Hellman.
const QString ciphers = u"TLS_AES_128_GCM_SHA256:TLS_AES_256_GCM_SHA384:"
                        u"TLS_CHACHA20_POLY1305_SHA256:ECDHE-ECDSA-AES128-GCM-SHA256:"
                        u"ECDHE-RSA-AES128-GCM-SHA256:ECDHE-ECDSA-AES256-GCM-SHA384:"
                        u"ECDHE-RSA-AES256-GCM-SHA384:ECDHE-ECDSA-CHACHA20-POLY1305:"
                        u"ECDHE-RSA-CHACHA20-POLY1305"_s;

core::Failure unusable(const QString &path, const QString &why)
{
    return failure(ErrorCode::InvalidValue, path + u' ' + why);
}

Result<QByteArray> contentOf(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return unusable(path, u"cannot be read: "_s + file.errorString());
    return viewOf(codec::plainBytes(file.read(largestFile))).toByteArray();
}

Result<QList<QSslCertificate>> certificatesOf(const QString &path, const QByteArray &content)
{
    const auto certificates = QSslCertificate::fromData(content, QSsl::Pem);
    if (certificates.isEmpty())
        return unusable(path, u"must contain a certificate in PEM format"_s);
    return certificates;
}

Result<void> checkValidity(const QString &path, const QSslCertificate &leaf, const QDateTime &now)
{
    if (now < leaf.effectiveDate())
        return unusable(path, u"is not valid before "_s +
                                  leaf.effectiveDate().toUTC().toString(Qt::ISODate));
    if (now >= leaf.expiryDate())
        return unusable(path, u"expired at "_s + leaf.expiryDate().toUTC().toString(Qt::ISODate));
    return {};
}

/// Loads the private key, and checks that it belongs to the first certificate in `chain`.
Result<QSslKey> keyOf(const TlsSettings &files, const QByteArray &chain)
{
    const auto content = core::readPrivateFile(files.keyFile);
    if (!content)
        return failure(content);
    const QByteArray pem = viewOf(codec::plainBytes(viewOf(*content))).toByteArray();
    for (const QSsl::KeyAlgorithm kind : {QSsl::Rsa, QSsl::Ec}) {
        const QSslKey key(pem, kind);
        if (key.isNull())
            continue;
        if (!crypto::isKeyOfCertificate(pem, chain))
            return unusable(files.keyFile,
                            u"contains a key that does not match the certificate in "_s +
                                files.certificateFile);
        return key;
    }
    return unusable(files.keyFile,
                    u"must contain an RSA or EC key in PEM format without a passphrase"_s);
}

} // namespace

Result<LoadedTls> loadTls(const TlsSettings &files, const QDateTime &now)
{
    const auto content = contentOf(files.certificateFile);
    if (!content)
        return failure(content);
    const auto chain = certificatesOf(files.certificateFile, *content);
    if (!chain)
        return failure(chain);
    if (const auto valid = checkValidity(files.certificateFile, chain->first(), now); !valid)
        return failure(valid);
    const auto key = keyOf(files, *content);
    if (!key)
        return failure(key);

    QSslConfiguration tls = QSslConfiguration::defaultConfiguration();
    tls.setProtocol(QSsl::TlsV1_2OrLater);
    tls.setCiphers(ciphers);
    tls.setAllowedNextProtocols({"http/1.1"_ba});
    // None of the ciphers above uses finite-field Diffie-Hellman.
    tls.setDiffieHellmanParameters(QSslDiffieHellmanParameters());
    tls.setLocalCertificateChain(*chain);
    tls.setPrivateKey(*key);
    tls.setPeerVerifyMode(QSslSocket::VerifyNone);
    tls.setCaCertificates({});
    if (!files.agentIssuersFile.isEmpty()) {
        const auto issuers = contentOf(files.agentIssuersFile);
        if (!issuers)
            return failure(issuers);
        const auto certificates = certificatesOf(files.agentIssuersFile, *issuers);
        if (!certificates)
            return failure(certificates);
        tls.setCaCertificates(*certificates);
        // Ask every client for a certificate, because users and agents share the port. Only agent
        // routes can require one.
        tls.setPeerVerifyMode(QSslSocket::QueryPeer);
    }
    return LoadedTls{.configuration = tls, .notAfter = chain->first().expiryDate().toUTC()};
}

} // namespace sb::config
