// The text of an order, its keys and its words.
#include "shared/crypto/x25519.h"
#include "shared/lock/order_keys.h"
#include "shared/lock/order_text.h"
#include "tests/shared/lock/changed_bytes.h"

#include <numeric>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

namespace {

/// The example of docs/agent-protocol.md.
const QByteArray example = "secret-broker order 1\n"
                           "agent: B6N8vBQgk8i3VdwbEOhstCY3StFqqFPtC9/AsrhtHHw=\n"
                           "once: WGmv9FBUlzLLqu1eXfmzCm2jHLDldCutWtShp2jxpns=\n"
                           "why: rotation\n"
                           "by: carl@example.org\n"
                           "made: 2027-01-08T09:00:00Z\n"
                           "from: 2027-01-08T09:00:00Z\n"
                           "until: 2027-01-11T09:00:00Z\n"
                           "provider: vault\n"
                           "store: eu\n"
                           "mount: kv\n"
                           "secret: prod/db\n"
                           "set: PASSWORD\n";

core::SecretBytes keyFrom(unsigned char first)
{
    core::SecretBytes key(32);
    std::iota(key.data(), key.data() + key.size(), first);
    return key;
}

QByteArray endingWith(const QByteArray &lines)
{
    return QByteArray(example).replace("set: PASSWORD\n", lines);
}

} // namespace

class TestOrder : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void orderIdAndSealedValueMatchTestVector()
    {
        const lock::Order order = lock::orderFrom(example).value();
        QVERIFY(lock::idOf(order).startsWith(u"6f1ab616"_s) &&
                lock::idOf(order).endsWith(u"aa852a51"_s));
        const auto ofRequester = lock::keysOf(order, keyFrom(0x21), order.agent);
        const auto ofAgent = lock::keysOf(order, keyFrom(0x01), order.once);
        const QByteArray sealed =
            lock::sealValue(ofRequester.value().up, u"PASSWORD"_s,
                            core::SecretBytes::copyOf("s3cr3t-value"), QByteArray(12, '\0'));
        QCOMPARE(sealed.toBase64(), "AAAAAAAAAAAAAAAAOaK3H/jTy+scOM3AI2GGNBctdW0GUAv77oEHmw==");
        QVERIFY(lock::openValue(ofAgent.value().up, u"PASSWORD"_s, sealed).value().view() ==
                "s3cr3t-value");
        QVERIFY(!lock::openValue(ofAgent->up, u"OTHER"_s, sealed));
        QVERIFY(!lock::openValue(ofAgent->down, u"PASSWORD"_s, sealed));
        QVERIFY(!lock::openValue(ofAgent->up, u"PASSWORD"_s, "short"));
        QVERIFY(lock::isReceipt(ofRequester->down, lock::makeReceipt(ofAgent->down)));
        QVERIFY(!lock::isReceipt(ofRequester->down, lock::makeReceipt(ofAgent->up)));
        QVERIFY(!lock::isReceipt(
            ofAgent->down,
            lock::sealValue(ofAgent->down, u"K"_s, core::SecretBytes::copyOf("executed"))));
        QVERIFY(!lock::keysOf(order, keyFrom(0x01), QByteArray(32, '\0')));
    }

    void invalidOrNonCanonicalTextIsRejected_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("cause");
        const auto changed = [](const char *from, const char *to) {
            return QByteArray(example).replace(from, to);
        };
        QTest::newRow("empty") << QByteArray() << u"begin with"_s;
        QTest::newRow("next version") << changed("order 1", "order 2") << u"begin with"_s;
        QTest::newRow("Windows line ends") << changed("\n", "\r\n") << u"begin with"_s;
        QTest::newRow("byte order mark")
            << QByteArray("\xef\xbb\xbf" + example) << u"order is not valid"_s;
        QTest::newRow("no last line end") << example.chopped(1) << u"canonical form"_s;
        QTest::newRow("second secret")
            << endingWith("secret: prod/other\nset: A\n") << u"canonical form"_s;
        QTest::newRow("unknown line") << endingWith("set: A\nalso: B\n") << u"canonical form"_s;
        QTest::newRow("other sequence") << endingWith("remove: A\nset: B\n") << u"canonical form"_s;
        QTest::newRow("offset") << changed("until: 2027-01-11T09:00:00Z",
                                           "until: 2027-01-11T09:00:00+01:00")
                                << u"canonical form"_s;
        QTest::newRow("no UTF-8") << changed("rotation", "rot\xe4tion") << u"canonical form"_s;
        QTest::newRow("escape code") << changed("rotation", "\x1b[2K") << u"U+001B"_s;
        QTest::newRow("right to left") << changed("prod/db", "prod/\u202Ebd") << u"U+202E"_s;
        QTest::newRow("line separator") << changed("rotation", "a\u2028b") << u"U+2028"_s;
        QTest::newRow("space at the end") << endingWith("set: A \n") << u"space"_s;
        QTest::newRow("empty store") << changed("store: eu", "store: ") << u"empty"_s;
        QTest::newRow("short key") << changed("WGmv9FBU", "") << u"32-byte"_s;
        QTest::newRow("too long") << changed("11T09:00:00", "11T09:00:01") << u"72 hours"_s;
        QTest::newRow("begins before")
            << changed("made: 2027-01-08", "made: 2027-01-09") << u"72 hours"_s;
        QTest::newRow("nothing to do") << endingWith("") << u"either"_s;
        QTest::newRow("two kinds") << endingWith("set: A\nread: B\n") << u"either"_s;
        QTest::newRow("key twice") << endingWith("set: A\nremove: A\n") << u"twice"_s;
        QTest::newRow("not sorted") << endingWith("set: a\nset: B\n") << u"sorted"_s;
        QTest::newRow("weak length")
            << endingWith("generate: 4 0123456789 A\n") << u"between 8 and"_s;
        QTest::newRow("weak alphabet")
            << endingWith("generate: 32 aaaaaaaaaaab A\n") << u"alphabet"_s;
        QTest::newRow("no ID") << endingWith("undo: 6f1ab616\n") << u"ID of an order"_s;
        QTest::newRow("capitals in Azure")
            << changed("vault", "azure-kv").replace("prod/db", "Db") << u"lowercase"_s;
        QTest::newRow("whole secret and more")
            << endingWith("set: a\nset: value\n").replace("vault", "gcp-sm") << u"whole secret"_s;
        QTest::newRow("too large")
            << changed("rotation", QByteArray(65536, 'x').constData()) << u"64 KiB"_s;
    }

    void invalidOrNonCanonicalTextIsRejected()
    {
        QFETCH(QByteArray, text);
        QFETCH(QString, cause);
        const auto order = lock::orderFrom(text);
        QVERIFY(!order);
        QVERIFY2(order.error().message.contains(cause), qPrintable(order.error().message));
    }

    void differentTextsNeverParseToSameOrder()
    {
        QRandomGenerator random = test::seededGenerator();
        const QByteArrayList texts{
            example, endingWith("set: A\nset: ü\ngenerate: 32 0123456789 B C\nremove: D\n"),
            endingWith("read: A\nread: B\n"), endingWith("read-all: yes\n"),
            endingWith("undo: " + QByteArray(64, 'a') + '\n')};
        int accepted = 0;
        for (const QByteArray &text : texts) {
            const lock::Order first = lock::orderFrom(text).value();
            for (int round = 0; round < 2000; ++round) {
                const QByteArray other = test::withChange(text, random);
                if (const auto order = lock::orderFrom(other)) {
                    QCOMPARE(lock::toText(*order), other);
                    QCOMPARE(*order == first, other == text);
                    ++accepted;
                }
            }
        }
        QVERIFY(accepted > 100);
    }

    void descriptionListsAllActionsAndQuotesMisleadingKeys()
    {
        const auto linesOf = [](const QByteArray &ending) {
            return lock::linesOf(lock::orderFrom(endingWith(ending)).value());
        };
        QVERIFY(
            linesOf("set: PASSWORD\n")
                .front()
                .startsWith(
                    u"Change PASSWORD in vault eu kv/prod/db for carl@example.org, valid until "_s));
        QVERIFY(linesOf("read-all: yes\n").front().startsWith(u"Read all keys in "_s));
        QVERIFY(linesOf("read: all keys\n").front().startsWith(u"Read \"all keys\" in "_s));
        QVERIFY(linesOf("remove: A\" from\n")
                    .front()
                    .startsWith(u"Remove \"A\\\" from\" from vault"_s));
        const QStringList mixed = linesOf("set: A\ngenerate: 8 0123456789 B\nremove: C\n");
        QVERIFY(mixed.front().startsWith(u"Change A and B, and remove C from vault"_s));
        QCOMPARE(mixed.mid(1), (QStringList{u"Set B to 8 random characters from 0123456789"_s,
                                            u"Reason: rotation"_s}));
    }

    void orderForKeyNamedValueIsDescribedAsAffectingWholeSecret()
    {
        const auto orderWith = [](const QByteArray &ending) {
            return lock::orderFrom(endingWith(ending)
                                       .replace("vault", "gcp-sm")
                                       .replace("store: eu\nmount: kv\n", "")
                                       .replace("prod/db", "prod-db"))
                .value();
        };
        const QString replace =
            u"Replace the whole secret gcp-sm prod-db, including all its keys, for"_s;
        for (const auto &[ending, words] :
             {std::pair("read: value\n", u"Read the whole secret gcp-sm prod-db for"_s),
              {"set: value\n", replace},
              {"generate: 8 0123456789 value\n", replace},
              {"set: other\n", u"Change other in gcp-sm prod-db for"_s}}) {
            QVERIFY2(lock::linesOf(orderWith(ending)).front().startsWith(words), ending);
            QVERIFY2(lock::summaryOf(orderWith(ending)).startsWith(words), ending);
        }
        QVERIFY(lock::summaryOf(lock::orderFrom(endingWith("set: value\n")).value())
                    .startsWith(u"Change value in vault"_s));
    }

    void summaryIsBoundedAndEscapesMisleadingCharacters()
    {
        lock::Order order = lock::orderFrom(example).value();
        QCOMPARE(lock::summaryOf(order),
                 u"Change PASSWORD in vault eu kv/prod/db for carl@example.org."_s);
        order.set = {u"P\u0410SS"_s, u"a   b"_s};
        QVERIFY(lock::summaryOf(order).startsWith(
            u"Change \"P\\u0410SS\" and \"a \\u0020\\u0020b\" in"_s));
        order.set = QStringList(50, QString(253, u'\u2800'));
        order.remove = QStringList(50, u"KEY"_s);
        order.by = order.secret.effectiveRef = QString(5000, u'\u2800');
        order.from = order.made.plusSeconds(60);
        const QString summary = lock::summaryOf(order);
        QVERIFY(summary.startsWith(u"Change 50 keys (listed above), and remove KEY, KEY"_s));
        QVERIFY(summary.contains(u" and 30 more keys (listed above) from vault eu \"kv/"_s));
        QVERIFY(summary.contains(u", not before "_s));
        QVERIFY2(summary.size() < 8 * 80, qPrintable(summary));
    }
};

QTEST_GUILESS_MAIN(TestOrder)
#include "tst_order.moc"
