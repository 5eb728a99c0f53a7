// Payloads of discover jobs, and the targets that an operator configures for regular discovery.
#include "server/inventory/discovery.h"
#include "shared/core/wording.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb::domain;

namespace {

QJsonDocument parsed(const QByteArray &json)
{
    return QJsonDocument::fromJson(json);
}

} // namespace

class TestDiscovery : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void defaultIntervalGrowsWithStoreSize()
    {
        using namespace std::chrono_literals;
        for (const auto &[found, interval] :
             {std::pair(0, 1h), std::pair(500, 1h), std::pair(501, 2h), std::pair(5000, 10h),
              std::pair(200'000, 24h)})
            QVERIFY2(discoveryInterval({}, {}, found) == interval,
                     QByteArray::number(found).constData());
        QVERIFY(discoveryInterval({}, 1h, 5000) == 1h);
        QVERIFY(discoveryInterval(600, 1h, 5000) == 10min);
    }

    void payloadIsValidated_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QString>("pointer");
        const auto good = [](const QByteArray &payload) {
            QTest::newRow(payload.constData()) << payload << QString();
        };
        const auto bad = [](const QByteArray &payload, const QString &pointer) {
            QTest::newRow(payload.constData()) << payload << pointer;
        };
        good(R"({"target_provider_type":"file"})");
        good(
            R"({"target_provider_type":"vault","target_provider_config":{"kvMount":"kv","kvPrefix":"a/b"},)"
            R"("cluster_name":"eu","scope":"pay/","label_selector":{"team":"pay"}})");
        good(
            R"({"target_provider_type":"aws-sm","target_provider_config":{"tagFilter":{"k":"v"}}})");
        good(R"({"target_provider_type":"vault","target_provider_config":{}})");
        bad("{}", u"/payload/target_provider_type"_s);
        bad(R"({"target_provider_type":"keepass"})", u"/payload/target_provider_type"_s);
        // An object as scope would make agents fail.
        bad(R"({"target_provider_type":"vault","scope":{"prefix":"a"}})", u"/payload/scope"_s);
        bad(R"({"target_provider_type":"vault","scope":""})", u"/payload/scope"_s);
        bad(R"({"target_provider_type":"vault","label_selector":{"a":1}})",
            u"/payload/label_selector"_s);
        bad(R"({"target_provider_type":"vault","label_selector":"a"})",
            u"/payload/label_selector"_s);
        bad(R"({"target_provider_type":"vault","target_provider_config":{"address":"https://x"}})",
            u"/payload/target_provider_config"_s);
        bad(R"({"target_provider_type":"vault","target_provider_config":{"kvMount":1}})",
            u"/payload/target_provider_config"_s);
        bad(R"({"target_provider_type":"file","target_provider_config":{"kvMount":"kv"}})",
            u"/payload/target_provider_config"_s);
        bad(R"({"target_provider_type":"aws-sm","target_provider_config":{"region":"eu"}})",
            u"/payload/target_provider_config"_s);
        bad(R"({"target_provider_type":"vault","target_provider_config":null})",
            u"/payload/target_provider_config"_s);
        bad(R"({"target_provider_type":"vault","token":"t"})", u"/payload/token"_s);
        const QByteArray labels = R"({")" + QByteArray(65'536, 'k') + R"(":"v"})";
        QTest::newRow("large label selector")
            << QByteArray(R"({"target_provider_type":"vault","label_selector":)" + labels + "}")
            << u"/payload/label_selector"_s;
        QTest::newRow("large tag filter")
            << QByteArray(
                   R"({"target_provider_type":"aws-sm","target_provider_config":{"tagFilter":)" +
                   labels + "}}")
            << u"/payload/target_provider_config/tagFilter"_s;
    }

    void payloadIsValidated()
    {
        QFETCH(QByteArray, payload);
        QFETCH(QString, pointer);
        const auto checked = checkDiscoveryPayload(parsed(payload).object());
        QCOMPARE(checked.has_value(), pointer.isEmpty());
        if (!checked)
            QCOMPARE(checked.error().details.front().pointer, pointer);
    }

    void discoveryTargetsAreConvertedToJobPayloadsAndAgentScopes()
    {
        const auto targets = discoverTargetsFrom(
            parsed(R"([{"name":"eu","cluster":"prod-eu","provider_type":"vault",)"
                   R"("provider_config":{"kvMount":"kv"},"scope":"team/"},)"
                   R"({"name":"us","cluster":"prod-us","provider_type":"file"}])")
                .array());
        QVERIFY2(targets, targets ? "" : qPrintable(targets.error().message));
        QCOMPARE(targets->size(), std::size_t(2));
        QCOMPARE(
            payloadOf(targets->front()),
            parsed(R"({"target_provider_type":"vault","target_provider_config":{"kvMount":"kv"},)"
                   R"("cluster_name":"prod-eu","scope":"team/"})")
                .object());
        QCOMPARE(agentScopeOf(targets->front()),
                 parsed(R"({"cluster_name":"prod-eu","provider":"vault"})").object());
        QVERIFY(!payloadOf(targets->back()).contains(u"scope"_s));
        for (const DiscoverTarget &target : *targets)
            QVERIFY(checkDiscoveryPayload(payloadOf(target)));
    }

    void configuredTargetMayExceedProviderConfigSizeLimit()
    {
        QVERIFY(
            discoverTargetsFrom(parsed(R"([{"name":"eu","cluster":"eu","provider_type":"aws-sm",)"
                                       R"("provider_config":{"tagFilter":{"a":")" +
                                       QByteArray(1024, 'v') + R"("}}}])")
                                    .array()));
    }

    void malformedTargetsAreRejected_data()
    {
        QTest::addColumn<QByteArray>("targets");
        QTest::addColumn<QString>("words");
        const auto bad = [](const QByteArray &targets, const QString &words) {
            QTest::newRow(targets.constData()) << targets << words;
        };
        bad(R"(["eu"])", u"[0] must be an object."_s);
        bad(R"([{"cluster":"eu","provider_type":"vault"}])", u"[0].name must be a string"_s);
        bad(R"([{"name":"a","provider_type":"vault"}])", u"[0].cluster must be a string"_s);
        bad(R"([{"name":"a","cluster":"eu"}])", u"[0].provider_type must be a string"_s);
        bad(R"([{"name":"a","cluster":"eu","provider_type":"keepass"}])",
            u"Unknown provider type “keepass”. Use vault, "_s);
        bad(R"([{"name":"a","cluster":"eu","provider_type":"vault","scope":{}}])",
            u"[0].scope must be a string"_s);
        bad(R"([{"name":"a","cluster":"eu","provider_type":"vault","provider_config":7}])",
            u"[0].provider_config must contain only these options"_s);
        bad(R"([{"name":"a","cluster":"eu","provider_type":"vault","prefix":"x"}])",
            u"Unknown key “prefix”. Use name, cluster, "_s);
        bad(R"([{"name":"a","cluster":"eu","provider_type":"vault"},)"
            R"({"name":"a","cluster":"us","provider_type":"vault"}])",
            u"More than one target is named “a”."_s);
    }

    void malformedTargetsAreRejected()
    {
        QFETCH(QByteArray, targets);
        QFETCH(QString, words);
        const auto read = discoverTargetsFrom(parsed(targets).array());
        QVERIFY(!read);
        const QString text = sb::core::textOf(read.error());
        QVERIFY2(text.contains(words), qPrintable(text));
    }
};

QTEST_APPLESS_MAIN(TestDiscovery)
#include "shared/core/wording.h"
#include "tst_discovery.moc"
