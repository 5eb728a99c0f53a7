// A security key in software, together with the browser that talks to it (WebAuthn level 2).
#pragma once

#include <memory>

#include <QByteArray>

struct evp_pkey_st;

namespace sb::test {

class SoftSecurityKey
{
public:
    /// ES256 or RS256.
    enum class Algorithm { Elliptic, Rsa };

    /// The origin is the address of the page without its path.
    SoftSecurityKey(QByteArray pageOrigin, QByteArray pageHost,
                    Algorithm algorithm = Algorithm::Elliptic);

    /// Returns the body of the call that adds the key. The challenge is in base64url.
    [[nodiscard]] QByteArray added(const QByteArray &challenge) const;
    /// Returns the body of the call that asks for a code.
    [[nodiscard]] QByteArray signedFor(const QByteArray &challenge) const;

    QByteArray origin;
    QByteArray host;
    QByteArray id;
    bool isTouched = true;
    /// 0 as for keys that live on several devices.
    quint32 signatureCount = 0;

private:
    [[nodiscard]] QByteArray clientData(const QByteArray &type, const QByteArray &challenge) const;
    [[nodiscard]] QByteArray authenticatorData(unsigned moreFlags) const;
    /// In CBOR.
    [[nodiscard]] QByteArray publicKey() const;

    std::shared_ptr<evp_pkey_st> m_key;
};

} // namespace sb::test
