// A certificate authority for tests. It issues valid and invalid certificates.
#pragma once

#include <memory>

#include <QByteArray>
#include <QSslConfiguration>
#include <QString>
#include <QStringList>

namespace sb::test {

enum class KeyKind { Ec, Rsa, Ed25519 };

struct CertificateOptions
{
    QString commonName = {};
    QStringList dnsNames = {};
    /// Adds 127.0.0.1 as an alternative name.
    bool isLocal = false;
    /// In seconds from now.
    long validFrom = -3600;
    long validUntil = 24 * 3600;
    /// Names as in OpenSSL's extendedKeyUsage, e.g. `serverAuth`, `clientAuth`.
    QByteArray purposes = QByteArrayLiteral("serverAuth,clientAuth");
    KeyKind key = KeyKind::Ec;
};

/// Certificate and key as PEM.
struct Issued
{
    QByteArray certificate = {};
    QByteArray key = {};
};

class TestAuthority
{
public:
    explicit TestAuthority(const QString &name = QStringLiteral("Test CA"));
    TestAuthority(const TestAuthority &) = delete;
    TestAuthority &operator=(const TestAuthority &) = delete;
    ~TestAuthority();

    [[nodiscard]] Issued issue(const CertificateOptions &options) const;
    /// Issues a certificate for a server on 127.0.0.1.
    [[nodiscard]] Issued issueLocal() const;

    /// Returns the authority's own certificate as PEM.
    [[nodiscard]] QByteArray certificate() const;
    [[nodiscard]] QList<QSslCertificate> certificates() const;

private:
    struct Parts;
    std::unique_ptr<Parts> m_parts;
};

/// Writes the file and returns its path.
QString writeFile(const QString &directory, const QString &name, const QByteArray &content,
                  unsigned mode = 0600);

} // namespace sb::test
