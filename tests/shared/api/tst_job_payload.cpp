#include "shared/api/job_payload.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestJobPayload : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void allKnownPayloadFieldsRoundTrip()
    {
        QJsonObject json = QJsonDocument::fromJson(R"({
            "target_provider_type": "vault", "target_provider_config": {"kvMount": "kv"},
            "cluster_name": "eu", "request_id": "00000000-0000-4000-8000-000000000001",
            "target_secret_ref": "app", "target_keys": [], "order": "o", "signatures": ["s"],
            "target_scope": {"project_id": "", "environment": "prod"},
            "wraps": [{"wrap_id": "00000000-0000-4000-8000-000000000002", "key_name": "K"}],
            "generate": {"G": {"length": 9, "alphabet": "ab"}}, "remove": ["R"], "keep_newer": true,
            "undo": {"version_before": "", "version_after": "1", "executed_at": "2027-01-08T09:00:00Z"},
            "delete": {"version": "7", "version_created_at": "2027-01-08T09:00:00.123456Z"},
            "restore": {"version": "7", "request_id": "00000000-0000-4000-8000-000000000003"},
            "scope": "a/", "label_selector": {"team": "a"}, "secret_ref": "a/b"})")
                               .object();
        const QJsonObject known = json;
        json.insert(u"of_a_later_version"_s, 1);
        QCOMPARE(api::toJson(api::jobPayloadFrom(json).value()), known);
    }

    void malformedMemberIsReportedWithPointer_data()
    {
        QTest::addColumn<QByteArray>("json");
        QTest::addColumn<QString>("pointer");
        QTest::newRow("keys as text would read all keys")
            << R"({"target_keys": "K"})"_ba << u"/target_keys"_s;
        QTest::newRow("options as text would be another place")
            << R"({"target_provider_config": "kv"})"_ba << u"/target_provider_config"_s;
        QTest::newRow("an undo without a version would remove keys")
            << R"({"undo": {}})"_ba << u"/undo/version_before"_s;
        QTest::newRow("a delete without a version would take any")
            << R"({"delete": {}})"_ba << u"/delete/version"_s;
        QTest::newRow("an inspection without a name would list all")
            << R"({"secret_ref": ""})"_ba << u"/secret_ref"_s;
        QTest::newRow("a wrap without an ID")
            << R"({"wraps": [{"key_name": "K"}]})"_ba << u"/wraps/0/wrap_id"_s;
    }

    void malformedMemberIsReportedWithPointer()
    {
        QFETCH(QByteArray, json);
        const auto payload = api::jobPayloadFrom(QJsonDocument::fromJson(json).object());
        QVERIFY(!payload);
        QTEST(payload.error().details.at(0).pointer, "pointer");
    }
};

QTEST_APPLESS_MAIN(TestJobPayload)
#include "tst_job_payload.moc"
