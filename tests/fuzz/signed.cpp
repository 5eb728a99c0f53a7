// Tokens, keys, signatures, certificates, and other small formats that a library reads. The first
// byte chooses the format. The target applies base64 itself, so that mutations reach the inner
// parsers.
#include "server/identity/login/password_rules.h"
#include "server/identity/second_factor/security_key_rules.h"
#include "server/platform/crypto/ca_certificates.h"
#include "server/platform/crypto/jwt.h"
#include "server/platform/crypto/security_key.h"
#include "server/platform/crypto/signed_text.h"
#include "server/platform/crypto/unicode_form.h"
#include "server/requests/query/calendar_days.h"
#include "shared/core/base64_text.h"
#include "shared/crypto/dek_envelope.h"
#include "shared/crypto/sealed_envelope.h"
#include "shared/crypto/sha256.h"
#include "shared/lock/order.h"
#include "shared/lock/ssh_signature.h"
#include "shared/qr/qr_code.h"
#include "tests/fuzz/fuzz.h"

#include <map>
#include <openssl/ui.h>

#include <QByteArrayList>
#include <QJsonDocument>

namespace sb::fuzz {

namespace {

/// seeds.py signs with it.
core::SecretBytes seedKey()
{
    return secretOf(QByteArray(32, 'k'));
}

/// Takes `header|claims|signature`. A part that begins with a brace is not encoded yet.
QByteArray tokenOf(const QByteArray &input)
{
    QByteArrayList parts = input.split('|').mid(0, 3);
    for (QByteArray &part : parts) {
        if (part.startsWith('{'))
            part = core::toBase64Url(part);
    }
    return parts.join('.');
}

void checkLoginToken(const QByteArray &input)
{
    const auto claims =
        crypto::Jwt(seedKey()).verify(tokenOf(input), core::Timestamp().plusSeconds(1500));
    require(!claims || claims->email == u"ada@example.org", "only the issued token passes");
}

/// The fourth part is the issuer's key set.
void checkIssuerToken(const QByteArray &input)
{
    const QByteArray token = tokenOf(input);
    const QByteArray keys = input.split('|').value(3);
    const bool hasKey = crypto::hasUsableKey(QJsonDocument::fromJson(keys).object());
    const auto shown = crypto::unverifiedContent(token);
    if (const auto proven = crypto::verifySigned(token, keys)) {
        require(hasKey, "a key that verifies a token is usable");
        require(shown && *shown == *proven, "the claims that choose a trust are the signed ones");
        require(proven->size() == 1 && proven->value(u"sub").toString() == u"ci",
                "only the signed claims pass");
    }
}

/// Takes authenticator data without the hash of the host, then `||` and a signature.
void checkSecurityKey(const QByteArray &input)
{
    const qsizetype end = input.indexOf("||");
    const QByteArray hostHash = crypto::sha256("host");
    const QByteArray data = hostHash + input.mid(0, end);
    const QByteArray signature = input.mid(end + 2);
    require(!crypto::signatureCountOf(QByteArray(64, 1), {"{}", data, signature}, "host"),
            "another key's signature does not pass");
    if (const auto key = crypto::newSecurityKeyFrom(data, "host"))
        require(!crypto::signatureCountOf(key->publicKey,
                                          {"{}", hostHash + QByteArray(5, 1), signature}, "host"),
                "the signature of another text does not pass");
}

void checkSshSignature(const QByteArray &input)
{
    const QByteArray armored =
        "-----BEGIN SSH SIGNATURE-----\n" + input.toBase64() + "\n-----END SSH SIGNATURE-----\n";
    const auto signer = lock::verifySshSignature(QString::fromLatin1(armored), "order");
    require(!signer || (signer->key.point == lock::publicKeyOf(seedKey()).point &&
                        signer->nameSpace == u"trial"),
            "only the real signer passes");
}

/// Takes the type, a space and the key.
void checkSshKey(const QByteArray &input)
{
    const qsizetype start = input.indexOf(' ') + 1;
    const QByteArray line = input.first(start) + input.sliced(start).toBase64();
    if (const auto key = lock::sshKeyFrom(QString::fromLatin1(line)))
        require(lock::sshKeyFrom(lock::toText(*key)).value_or(lock::SshKey()) == *key,
                "a written key reads the same");
}

void checkOrder(const QByteArray &input)
{
    const auto order = lock::orderFrom(input);
    require(!order || lock::toText(*order) == input, "an order has one text");
}

void checkBase64(const QByteArray &input)
{
    const auto bytes = core::bytesFromBase64(charsOf(input));
    require(!bytes || core::toBase64(core::viewOf(*bytes)) == input, "bytes have one text");
}

/// Takes the header lines of a PEM block, then `|` and the certificate.
void checkCertificate(const QByteArray &input)
{
    static UI_METHOD *const terminal = UI_create_method("none");
    UI_method_set_opener(terminal, [](UI *) {
        require(false, "OpenSSL asks nobody for a passphrase");
        return 0;
    });
    UI_set_default_method(terminal);
    const qsizetype end = input.indexOf('|');
    QByteArray pem = "-----BEGIN CERTIFICATE-----\n" + input.left(end);
    constexpr qsizetype bytesPerLine = 48;
    for (qsizetype at = end + 1; at < input.size(); at += bytesPerLine)
        pem += input.mid(at, bytesPerLine).toBase64() + '\n';
    (void)crypto::checkCaCertificates(pem + "-----END CERTIFICATE-----\n");
}

/// Takes an agent's `public key|nonce|ciphertext`.
void checkEnvelopes(const QByteArray &input)
{
    const QByteArrayList parts = input.split('|');
    (void)crypto::sealEnvelope(parts.first(), secretOf(parts.value(2)));
    const auto value =
        crypto::openDekEnvelope(seedKey(), {.ciphertext = parts.value(2), .nonce = parts.value(1)});
    require(!value || value->view() == "value", "only the sealed value opens");
}

void checkPassword(const QByteArray &input)
{
    using enum crypto::UnicodeForm;
    const core::SecretBytes typed = secretOf(input);
    require(inForm(Composed, inForm(Decomposed, typed)).equals(inForm(Composed, typed)),
            "both forms of a password get one hash");
    require(!domain::checkPassword(typed, QStringLiteral("ada@example.org"), {}) ||
                input.size() >= 12,
            "a short password is refused");
}

void checkClientData(const QByteArray &input)
{
    const auto isFor = [&](domain::KeyUse use) {
        return domain::challengeIn(input, use, QStringLiteral("https://host")).has_value();
    };
    require(!isFor(domain::KeyUse::LogIn) || !isFor(domain::KeyUse::Create),
            "client data has one use");
}

void checkTimeZone(const QByteArray &input)
{
    const auto now = core::Timestamp::fromSeconds(1'800'000'000);
    if (const QTimeZone zone = domain::timeZoneFrom(QString::fromUtf8(input)); zone.isValid())
        require(domain::lastDays(now, 2, zone).size() == 2, "each zone has its days");
}

void checkQrCode(const QByteArray &input)
{
    const auto code = qr::qrCodeOf(input);
    require(!code || code->isDark(code->size - 1, 0), "a code has its mark in the last row");
}

} // namespace

void checkInput(const QByteArray &input)
{
    static const std::map<QByteArray, void (*)(const QByteArray &)> checks{
        {"t", checkLoginToken},   {"j", checkIssuerToken}, {"w", checkSecurityKey},
        {"s", checkSshSignature}, {"k", checkSshKey},      {"o", checkOrder},
        {"b", checkBase64},       {"c", checkCertificate}, {"e", checkEnvelopes},
        {"q", checkQrCode},       {"p", checkPassword},    {"d", checkClientData},
        {"z", checkTimeZone}};
    if (const auto check = checks.find(input.left(1)); check != checks.end())
        check->second(input.sliced(1));
}

} // namespace sb::fuzz
