// The value checks report common mistakes, and raise no alarm for good values.
#include "shared/checks/pem_blocks.h"
#include "shared/checks/value_checks.h"
#include "tests/support/cpu_time.h"
#include "tests/support/sample_certificates.h"
#include "tests/support/sample_keys.h"

#include <functional>
#include <map>
#include <openssl/err.h>

#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QTest>
#include <QUuid>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// 2027-01-15T08:00:00Z
constexpr qint64 today = 1'800'000'000;
constexpr qint64 day = 24 * 3600;

std::vector<api::ValueFinding> findingsFor(QByteArray value, qint64 now = today)
{
    return checks::checkValue(u"KEY"_s, core::SecretBytes::takeFrom(value),
                              core::Timestamp::fromSeconds(now));
}

/// Returns the codes, with problems marked by `!`.
QString codesFor(const QByteArray &value)
{
    QStringList codes;
    for (const api::ValueFinding &finding : findingsFor(value))
        codes.append(finding.code + (finding.isProblem() ? u"!"_s : QString()));
    return codes.join(u' ');
}

QByteArray certificateFor(qint64 firstDay, qint64 lastDay, bool isCa = false)
{
    return test::pemOf(
        {.notBefore = today + firstDay * day, .notAfter = today + lastDay * day, .isCa = isCa});
}

QByteArray blockOf(const QByteArray &label, const QByteArray &content)
{
    QByteArray block = "-----BEGIN " + label + "-----\n";
    for (qsizetype at = 0; at < content.size(); at += 48)
        block += content.mid(at, 48).toBase64() + '\n';
    return block + "-----END " + label + "-----\n";
}

QByteArray replaced(QByteArray text, const char *before, const char *after)
{
    return text.replace(before, after);
}

void row(const char *name, const QByteArray &value, const char *codes)
{
    QTest::newRow(name) << value << QString::fromLatin1(codes);
}

void addTextRows()
{
    row("password", "s3cr3t!", "");
    row("empty", "", "empty!");
    row("binary", QByteArray("\xff\x00", 2), "binary");
    row("UTF-16", QByteArray("\xff\xfex\0", 4), "utf16!");
    row("UTF-16, big endian", QByteArray("\xfe\xff\0x\0y", 6), "utf16!");
    row("UTF-16 without a mark", QByteArray("x\0y\0", 4), "utf16!");
    row("UTF-16 without a mark, big endian", QByteArray("\0x\0y", 4), "utf16!");
    row("key that starts like UTF-16 without a mark", QByteArray("x\0y\0", 4) + QByteArray(28, 'k'),
        "binary");
    row("zeros", QByteArray(32, '\0'), "binary");
    row("key that starts like UTF-16", "\xff\xfe" + QByteArray(30, 'k'), "binary");
    row("line feed", "x\n", "trailing_line_break!");
    row("two line feeds", "x\n\n", "trailing_line_break!");
    row("CR LF", "x\r\n", "trailing_line_break!");
    row("carriage return", "x\r", "trailing_line_break!");
    row("only a line feed", "\n", "trailing_line_break!");
    row("leading line feed", "\nx", "leading_line_break!");
    row("file", "a=1\nb=2\n", "");
    row("Windows file", "a=1\r\nb=2\r\n", "windows_line_endings");
    row("public SSH key", "ssh-ed25519 AAAAC3Nza ada@desk\n", "");
    row("API key that starts like one", "sk-AAAAC3Nza\n", "trailing_line_break!");
    row("leading space", " x", "outer_space!");
    row("no-break space", "x\xc2\xa0", "outer_space!");
    row("space and line feed", "x \n", "trailing_line_break! outer_space!");
    row("zero-width space", u"secret\u200b"_s.toUtf8(), "invisible_characters!");
    row("bracketed paste", "\x1b[200~secret\x1b[201~", "invisible_characters!");
    row("tag character", u"a\U000e0041b"_s.toUtf8(), "invisible_characters!");
    row("tab and emoji", u"a\t\U0001f511"_s.toUtf8(), "");
    row("double quotes", "\"x\"", "quoted!");
    row("single quotes and line feed", "'x'\n", "trailing_line_break! quoted!");
    row("one quote", "\"", "");
    for (const char *text : {R"("a\"b")", R"("it's")", R"("C:\dir\")", R"("{"a":1}")", R"("")"})
        row(text, text, "quoted!");
    for (const char *text : {"'self' 'unsafe-inline'", "'self'", R"("a","b")", "'a' or 'b'",
                             R"("C:\Program Files\a.exe" --name "b")", "\"a\"\n\"b\""})
        row(text, text, "");
    row("byte order mark", u"\ufeffa\r\nb"_s.toUtf8(), "byte_order_mark! windows_line_endings");
    row("only a byte order mark", "\xef\xbb\xbf", "byte_order_mark!");
    for (const char *text :
         {"ChangeMe", "CHANGE_ME", "todo", "xxxx", "<token>", "<your API key>", "your-api-key",
          "YOUR_TOKEN_HERE", "dummy", "example", "${DB_PASSWORD}", "********"})
        row(text, text, "placeholder!");
    row("placeholder and line feed", "changeme\n", "placeholder! trailing_line_break!");
    for (const char *text :
         {"https://example.com", "mastodon", "a8xxxx9Qz", "changeme-7Qx", "<a>b</a>",
          "your-horse-battery-staple", "changeit", "*", "${HOST}:5432", "a***"})
        row(text, text, "");
}

void addJsonRows()
{
    row("object", R"({"a": 1})", "");
    row("object on one line of a file", "{\"a\": 1}\n", "");
    row("indented array", " [1, 2]\n", "");
    row("trailing comma", R"({"a": 1,})", "malformed_json!");
    row("cut off", R"({"a": "b)", "malformed_json!");
    row("Python dictionary", "{'a': 1}", "malformed_json!");
    row("quotes eaten by a shell", "{a:b}", "malformed_json!");
    row("escaped quotes", R"({\"a\":\"b\"})", "malformed_json!");
    row("JSON with a byte order mark", u"\ufeff{\"a\": 1}"_s.toUtf8(), "byte_order_mark!");
    for (const char *text : {"{SSHA}abc:def", "{{ .Values.a }}", "{\"k3:Zq!9", "{0a000000-0000}"})
        row(text, text, "");
    for (const char *text : {"{ a: {b: 1} }", R"({a":1})", R"({"a":1}})", R"({"a":1}{"b":2})"})
        row(text, text, "malformed_json!");
    for (const char *text : {"{level}: {message}", "{host}:{port}", "{time:HH:mm} | {level}",
                             "{% if a %}b:c{% endif %}", R"({job=~"a:b"})", "{ print $1 }",
                             "{ user(id: 1) { name } }"})
        row(text, text, "");
    row("JSON Lines", "{\"a\":1}\n{\"a\":2}\n", "");
    row("JSON Lines with a broken line", "{\"a\":1}\n{\"a\":}\n", "malformed_json!");
}

void addPemRows()
{
    const QByteArray key = test::SampleKey().pem();
    const QByteArray escaped = replaced(key, "\n", "\\n");
    row("private key", key, "");
    row("PEM with spaces", replaced(key, "\n", " ").trimmed(), "pem_missing_line_breaks!");
    row("PEM without separators", replaced(key, "\n", ""), "pem_missing_line_breaks!");
    row("joined PEM blocks", key.trimmed() + key, "pem_missing_line_breaks!");
    row("escaped PEM", escaped, "pem_escaped_line_breaks!");
    row("PEM as a JSON string", '"' + escaped + '"', "pem_escaped_line_breaks! quoted!");
    row("PEM in JSON", "{\"key\": \"" + escaped + "\"}", "");
    row("PEM in a JSON array", "[\n\"" + escaped + "\"\n]", "");
    row("PEM in a .env file", "A=1\nKEY=\"" + escaped + "\"\n", "");
    row("overlapping markers", "-----BEGIN -----END A", "pem_missing_line_breaks!");

    const QByteArray good = certificateFor(-1, 89);
    const QByteArray expired = test::expiredCertificate();
    const QByteArray expiredCa = certificateFor(-900, -1, true);
    row("good certificate", good, "certificate_expiry");
    row("expired", expired, "certificate_expired!");
    row("expired, after another key", key + expired, "certificate_expired! key_mismatch!");
    row("expired, with CR LF", replaced(expired, "\n", "\r\n"),
        "certificate_expired! windows_line_endings");
    row("not yet valid", certificateFor(1, 90), "certificate_not_yet_valid!");
    row("issued by a fast clock", test::pemOf({.notBefore = today + 60, .notAfter = today + day}),
        "certificate_expiry");
    row("13 of 90 days left", certificateFor(-77, 13), "certificate_expires_soon!");
    row("14 of 90 days left", certificateFor(-76, 14), "certificate_expiry");
    row("2 of 6 days left", certificateFor(-4, 2), "certificate_expiry");
    row("1 of 6 days left", certificateFor(-5, 1), "certificate_expires_soon!");
    row("expired leaf in a chain", expired + certificateFor(-9, 900, true), "certificate_expired!");
    row("expired intermediate", good + expiredCa, "certificate_expired!");
    row("expired leaf after its CAs", certificateFor(-9, 900, true).repeated(2) + expired,
        "certificate_expired!");
    row("future intermediate", good + certificateFor(1, 900, true), "certificate_not_yet_valid!");
    row("good chain", good + certificateFor(-9, 900, true), "certificate_expiry");
    row("bundle of CAs", expiredCa + expiredCa, "");
    row("single CA", expiredCa, "certificate_expired!");
    row("just under 16 KiB", test::pemOf({.notAfter = 1, .padding = 16'000}),
        "certificate_expired!");
    row("over 16 KiB", test::pemOf({.notAfter = 1, .padding = 16'384}), "pem_not_checked");
    row("256 blocks", good.repeated(256), "certificate_expiry");
    row("257 blocks", good.repeated(257), "pem_not_checked");
}

void addDamagedPemRows()
{
    const QByteArray good = certificateFor(-1, 89);
    const QByteArray key = test::SampleKey().pem();
    row("unreadable certificate", blockOf("CERTIFICATE", "not DER"), "pem_unreadable!");
    row("empty certificate", blockOf("CERTIFICATE", ""), "pem_unreadable!");
    row("unreadable intermediate", good + blockOf("CERTIFICATE", "not DER"), "pem_unreadable!");
    for (const char *label : {"PRIVATE KEY", "RSA PRIVATE KEY", "ENCRYPTED PRIVATE KEY"})
        row(label, blockOf(label, "not DER"), "pem_unreadable!");
    row("certificate without an end", good.chopped(26), "pem_cut_off!");
    row("certificate without a start", good.sliced(28), "pem_cut_off!");
    row("cut-off key before a certificate", key.first(93) + good, "pem_cut_off!");
    row("cut-off intermediate", good + good.first(100), "pem_cut_off!");
    row("cut-off END line", good.chopped(4), "pem_unreadable!");
    row("missing line", QByteArray(good).remove(93, 65), "pem_unreadable!");
    row("indented lines", replaced(good.trimmed(), "\n", "\n  "), "pem_unreadable!");
    row("indented intermediate", good + "  " + good, "pem_unreadable!");
    row("blank lines", replaced(good, "\n", "\n\n"), "pem_unreadable!");
    row("one blank line", QByteArray(key).insert(93, '\n'), "pem_unreadable!");
    row("missing hyphen", good.sliced(1), "pem_unreadable!");
    row("typographic dashes", replaced(good, "-----", "—–"), "pem_unreadable!");
    row("no final line break", good.trimmed(), "certificate_expiry");
    row("text around blocks", "Bag Attributes\n    id: 1\n" + good + "bye\n", "certificate_expiry");
    row("chain in a .env file", "A=\"" + good + good.trimmed() + "\"\n", "certificate_expiry");
    row("chain in YAML", "a: |\n  " + replaced(good + good, "\n", "\n  ") + '\n',
        "certificate_expiry");
    row("signed PGP message",
        "-----BEGIN PGP SIGNED MESSAGE-----\n\nhi\n-----BEGIN PGP SIGNATURE-----\n\nAAAA\n=AAAA\n"
        "-----END PGP SIGNATURE-----\n",
        "");
    row("PGP key",
        "-----BEGIN PGP PRIVATE KEY BLOCK-----\n\nAAAA\n=AAAA\n-----END PGP PRIVATE KEY BLOCK-----",
        "");
    row("NATS credentials", "-----BEGIN NATS USER JWT-----\na.b\n------END NATS USER JWT------",
        "");
    row("SSH2 key", "---- BEGIN SSH2 PUBLIC KEY ----\nAAAA\n---- END SSH2 PUBLIC KEY ----\n", "");
}

/// Returns a DER element with 256 to 65,535 bytes of content.
QByteArray longElement(char tag, const QByteArray &content)
{
    return QByteArray(1, tag) + '\x82' + static_cast<char>(content.size() >> 8) +
           static_cast<char>(content.size() & 0xff) + content;
}

/// To decode this PKCS #8 key, OpenSSL would exponentiate with numbers of 32,000 bits.
QByteArray hugeDsaKey()
{
    const QByteArray number = longElement(2, QByteArray(4000, '\x7f'));
    const QByteArray parameters =
        longElement(0x30, number + QByteArray::fromHex("020107") + QByteArray::fromHex("020103"));
    const QByteArray algorithm =
        longElement(0x30, QByteArray::fromHex("06072a8648ce380401") + parameters);
    return longElement(0x30, QByteArray::fromHex("020100") + algorithm + longElement(4, number));
}

void addKeyRows()
{
    const test::SampleKey ec;
    const test::SampleKey other;
    const test::SampleKey rsa(EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", std::size_t{1024}));
    const test::SampleKey ed(EVP_PKEY_Q_keygen(nullptr, nullptr, "ED25519"));
    row("EC pair", ec.pem() + ec.certificate(), "certificate_expiry");
    row("SEC 1 pair", ec.certificate() + ec.traditionalPem(), "certificate_expiry");
    row("RSA pair", rsa.pem() + rsa.certificate(), "certificate_expiry");
    row("PKCS #1 pair", rsa.traditionalPem() + rsa.certificate(), "certificate_expiry");
    row("Ed25519 pair", ed.pem() + ed.certificate(), "certificate_expiry");
    row("wrong key", other.pem() + ec.certificate(), "key_mismatch!");
    row("key of another type", rsa.traditionalPem() + ec.certificate(), "key_mismatch!");
    row("encrypted key", other.pem(EVP_aes_128_cbc()) + ec.certificate(), "certificate_expiry");
    row("encrypted SEC 1 key", other.traditionalPem(EVP_aes_128_cbc()) + ec.certificate(),
        "certificate_expiry");
    row("4 keys", ec.pem().repeated(4), "");
    row("5 keys", ec.pem().repeated(5), "pem_not_checked");
    row("huge DSA key", blockOf("PRIVATE KEY", hugeDsaKey()) + ec.certificate(), "pem_not_checked");
    row("DSA key labelled as RSA", blockOf("RSA PRIVATE KEY", hugeDsaKey()), "pem_not_checked");
    row("huge RSA key", blockOf("RSA PRIVATE KEY", QByteArray(16'385, 'k')), "pem_not_checked");
    EVP_PKEY *ownCurve = EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256");
    EVP_PKEY_set_utf8_string_param(ownCurve, "encoding", "explicit");
    const test::SampleKey custom(ownCurve);
    row("key with its own curve", custom.pem(), "pem_not_checked");
    row("certificate with its own curve", custom.certificate(), "pem_not_checked");
}

/// Returns -1 if there's no mismatch.
int mismatchedKeyIn(const QByteArrayList &texts)
{
    std::vector<core::SecretBytes> values;
    for (const QByteArray &text : texts)
        values.push_back(core::SecretBytes::copyOf(text.toStdString()));
    std::vector<const core::SecretBytes *> pointers;
    for (const core::SecretBytes &value : values)
        pointers.push_back(&value);
    const auto index = checks::findMismatchedKey(pointers);
    return index ? static_cast<int>(*index) : -1;
}

/// Creates realistic values that nobody should be warned about.
class GoodValues
{
public:
    using Kinds = std::map<QString, std::function<QByteArray()>>;

    Kinds kinds()
    {
        Kinds all = oneLineKinds();
        all.merge(fileKinds());
        return all;
    }

private:
    Kinds oneLineKinds()
    {
        return {{u"letters and digits"_s, [this] { return word(8, 64); }},
                {u"password with symbols"_s, [this] { return password(); }},
                {u"passphrase"_s, [this] { return passphrase(); }},
                {u"hex"_s, [this] { return bytes(16, 64).toHex(); }},
                {u"base64"_s, [this] { return bytes(16, 96).toBase64(); }},
                {u"GUID"_s, [this] { return QUuid::fromRfc4122(bytes(16, 16)).toByteArray(); }},
                {u"number"_s, [this] { return QByteArray::number(m_random.bounded(65'536)); }},
                {u"URL"_s,
                 [this]() -> QByteArray {
                     return "postgres://app:" + password().toPercentEncoding() +
                            "@db.example.com:5432/todo?sslmode=require";
                 }},
                {u"hash"_s,
                 [this]() -> QByteArray {
                     return oneOf({"{SSHA}", "{bcrypt}$2b$12$", "$argon2id$v=19$m=65536,t=3,p=4$",
                                   "{PBKDF2}sha256:600000:", "sha256:"}) +
                            bytes(20, 48).toBase64();
                 }},
                {u"JWT"_s,
                 [this]() -> QByteArray {
                     return "eyJhbGciOiJFUzI1NiJ9." + word(40, 400) + '.' + word(86, 86);
                 }},
                {u"public SSH key"_s, [this]() -> QByteArray {
                     return "ssh-ed25519 AAAA" + bytes(48, 48).toBase64() + " ci@example.com\n";
                 }}};
    }

    Kinds fileKinds()
    {
        return {
            {u"binary key"_s, [this] { return bytes(32, 64); }},
            {u"binary file"_s, [this] { return bytes(500, 3000); }},
            {u"private key"_s, [this] { return withAnyLineEndings(privateKey()); }},
            {u"certificate"_s, [this] { return withAnyLineEndings(leaf()); }},
            {u"key and chain"_s,
             [this]() -> QByteArray {
                 return m_key.pem() + m_key.certificate() + certificateFor(-9, 900, true);
             }},
            {u"CA bundle"_s, [this]() -> QByteArray { return "# Roots\n" + ca() + '\n' + ca(); }},
            {u"service account"_s, [this] { return withAnyLineEndings(serviceAccount()); }},
            {u".env file"_s,
             [this] {
                 return withAnyLineEndings("TOKEN='" + word(8, 40) + "'\nKEY=\"" +
                                           replaced(privateKey(), "\n", "\\n") + "\"\n");
             }},
            {u"YAML file"_s, [this] {
                 return withAnyLineEndings("token: " + word(8, 40) + "\nkey: |\n  " +
                                           replaced(privateKey().trimmed(), "\n", "\n  ") + '\n');
             }}};
    }

    QByteArray oneOf(const QByteArrayList &choices)
    {
        return choices[m_random.bounded(choices.size())];
    }

    template <typename Next> QByteArray filled(int shortest, int longest, Next next)
    {
        QByteArray text(m_random.bounded(shortest, longest + 1), '\0');
        std::ranges::generate(text, [&] { return static_cast<char>(next()); });
        return text;
    }

    QByteArray bytes(int shortest, int longest)
    {
        return filled(shortest, longest, [this] { return m_random.bounded(256); });
    }

    QByteArray word(int shortest, int longest)
    {
        static const QByteArray alphabet =
            "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
        return filled(shortest, longest, [this] { return alphabet[m_random.bounded(62)]; });
    }

    /// Leaves out passwords that happen to be quoted or bracketed, or to resemble truncated JSON,
    /// because those look like mistakes.
    QByteArray password()
    {
        static const QByteArrayList edges{"\"\"", "''", "{}", "<>"};
        const auto isTruncatedJson = [](const QByteArray &text) {
            return (text.startsWith("{\"") || text.startsWith("{'")) &&
                   (text.contains("\":") || text.contains("':"));
        };
        QByteArray text;
        do {
            text = filled(8, 64, [this] { return m_random.bounded(33, 127); });
        } while (edges.contains(text.left(1) + text.right(1)) || isTruncatedJson(text));
        return text;
    }

    QByteArray passphrase()
    {
        QByteArrayList words;
        while (words.size() < 4)
            words.append(oneOf({"your", "example", "dummy", "horse", "Käse", "todo", "日本語"}));
        return words.join(oneOf({"-", " ", "_"}));
    }

    QByteArray withAnyLineEndings(const QByteArray &file)
    {
        return m_random.bounded(4) == 0 ? replaced(file, "\n", "\r\n") : file;
    }

    QByteArray privateKey()
    {
        return oneOf(
            {m_key.pem(), m_key.traditionalPem(), blockOf("OPENSSH PRIVATE KEY", bytes(48, 1200))});
    }

    /// Lives between an hour and about two years, and has at least half of that time left.
    QByteArray leaf()
    {
        const qint64 lifetime = qint64{3600} << m_random.bounded(15);
        const qint64 start = today - m_random.bounded(lifetime / 2);
        return test::pemOf({.notBefore = start, .notAfter = start + lifetime});
    }

    /// May have expired, like some of the roots in any trust store.
    QByteArray ca() { return certificateFor(-4000, m_random.bounded(-1000, 4000), true); }

    QByteArray serviceAccount()
    {
        const QJsonObject account{{u"type"_s, u"service_account"_s},
                                  {u"private_key"_s, QString::fromLatin1(privateKey())},
                                  {u"client_email"_s, u"ci@example.iam.gserviceaccount.com"_s}};
        return m_random.bounded(2) == 0
                   ? QJsonDocument(account).toJson()
                   : QByteArray(QJsonDocument(account).toJson(QJsonDocument::Compact) + '\n');
    }

    test::SampleKey m_key;
    QRandomGenerator m_random{qEnvironmentVariable("SB_TEST_SEED", u"1"_s).toUInt()};
};

qint64 nanosecondsFor(const QByteArray &start, const QByteArray &piece, qsizetype size)
{
    QByteArray text = start + piece.repeated(size / piece.size());
    const auto value = core::SecretBytes::takeFrom(text);
    qint64 fastest = std::numeric_limits<qint64>::max();
    for (int run = 0; run < 3; ++run) {
        const qint64 before = test::threadNanoseconds();
        (void)checks::inspect(value);
        fastest = std::min(fastest, test::threadNanoseconds() - before);
    }
    return fastest;
}

} // namespace

class TestValueChecks : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void findsCommonMistakes_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QString>("codes");
        addTextRows();
        addJsonRows();
        addPemRows();
        addDamagedPemRows();
        addKeyRows();
    }

    void findsCommonMistakes()
    {
        QFETCH(const QByteArray, value);
        ERR_clear_error();
        QTEST(codesFor(value), "codes");
        QCOMPARE(ERR_peek_error(), 0UL);
    }

    void findingSaysWhenTheChainExpiresFirst()
    {
        QCOMPARE(findingsFor(certificateFor(-1, 89) + certificateFor(-900, -1, true)).at(0).text,
                 u"CA certificate in the chain expired on 2027-01-14"_s);
    }

    void keyIsComparedWithTheOnlyLeafOfAChange()
    {
        using enum test::SampleKey::Usage;
        const test::SampleKey right;
        const test::SampleKey wrong;
        const test::SampleKey issuer;
        const QByteArray leaf = right.certificate();
        const QByteArray ca = issuer.certificate(Ca);
        QCOMPARE(mismatchedKeyIn({leaf, right.pem()}), -1);
        QCOMPARE(mismatchedKeyIn({leaf, wrong.pem()}), 1);
        QCOMPARE(mismatchedKeyIn({"x", ca, wrong.traditionalPem(), leaf + ca}), 2);
        QCOMPARE(mismatchedKeyIn({right.certificate(SelfSignedServer), wrong.pem()}), 1);
        QCOMPARE(mismatchedKeyIn({ca, wrong.pem()}), -1);
        QCOMPARE(mismatchedKeyIn({leaf, ca, issuer.pem()}), -1);
        QCOMPARE(mismatchedKeyIn({leaf, leaf, wrong.pem()}), -1);
        QCOMPARE(mismatchedKeyIn({leaf, wrong.pem(), right.pem()}), -1);
        QCOMPARE(mismatchedKeyIn({leaf + right.pem(), wrong.pem()}), -1);
        QCOMPARE(mismatchedKeyIn({leaf, wrong.pem(EVP_aes_128_cbc())}), -1);
    }

    void certificateIsEvaluatedAtTheGivenTime()
    {
        const QByteArray certificate = certificateFor(0, 90);
        const auto textAt = [&](qint64 days) {
            return findingsFor(certificate, today + days * day).at(0).text;
        };
        QCOMPARE(textAt(-1), u"certificate is not valid until 2027-01-15"_s);
        QCOMPARE(textAt(0), u"certificate expires on 2027-04-15"_s);
        QCOMPARE(textAt(80), u"certificate expires soon, on 2027-04-15"_s);
        QCOMPARE(textAt(91), u"certificate expired on 2027-04-15"_s);
        QCOMPARE(findingsFor(certificate).at(0).keyName, u"KEY"_s);
    }

    void certificateWithoutEndDateIsValid()
    {
        QCOMPARE(findingsFor(test::pemOf({.notAfter = 253'402'300'799})).at(0).text,
                 u"certificate expires on 9999-12-31"_s);
    }

    void resultsRoundTripThroughFixedSizeFormat()
    {
        QByteArray value = test::expiredCertificate() + ' ';
        const checks::CheckResult result = checks::inspect(core::SecretBytes::takeFrom(value));
        const core::SecretBytes stored = checks::toBytes(result);
        QCOMPARE(core::viewOf(stored).toByteArray().toHex(),
                 "00004020000583072575300000059fc9cf607000"_ba);
        QVERIFY(checks::resultFrom(stored) == result);
        QCOMPARE(checks::toBytes({}).size(), stored.size());
        QVERIFY(!checks::resultFrom(core::SecretBytes(stored.size() - 1)));
    }

    void tenThousandValidValuesCauseNoWarning()
    {
        GoodValues values;
        const GoodValues::Kinds kinds = values.kinds();
        QCOMPARE(kinds.size(), 20U);
        for (const auto &[kind, next] : kinds) {
            for (int count = 0; count < 500; ++count) {
                const QByteArray value = next();
                const QString codes = codesFor(value);
                QVERIFY2(!codes.contains(u'!'),
                         qPrintable(u"%1, %2: %3"_s.arg(kind, codes, QString::fromUtf8(value))));
            }
        }
    }

    void checkTimeGrowsLinearlyWithValueSize_data()
    {
        QTest::addColumn<QByteArray>("start");
        QTest::addColumn<QByteArray>("piece");
        for (const char *piece :
             {"x", "-", "\n", "\r\n ", " ", "\"", "[", "{\"a\":", "-----BEGIN ", "-----END ",
              "-----BEGIN A-----\n", "-----BEGIN CERTIFICATE-----\n", "your-", "\xff\xfe"})
            QTest::newRow(QByteArray(piece).toPercentEncoding().constData())
                << QByteArray() << QByteArray(piece);
        QTest::newRow("dashes in a block") << "-----BEGIN CERTIFICATE-----\n"_ba
                                           << "-"_ba;
        QTest::newRow("members") << "{"_ba
                                 << "\"a\":1,\n"_ba;
        QTest::newRow("certificates") << QByteArray() << test::expiredCertificate();
        QTest::newRow("keys") << test::expiredCertificate() << test::SampleKey().pem();
    }

    /// With 16 times the input, quadratic work would take 256 times as long.
    void checkTimeGrowsLinearlyWithValueSize()
    {
        QFETCH(const QByteArray, start);
        QFETCH(const QByteArray, piece);
        QCOMPARE_LT(nanosecondsFor(start, piece, 512 * 1024),
                    64 * nanosecondsFor(start, piece, 32 * 1024));
    }
};

QTEST_APPLESS_MAIN(TestValueChecks)
#include "tst_value_checks.moc"
