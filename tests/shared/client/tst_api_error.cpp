// Errors from problem+json and from other replies.
#include "shared/client/api_error.h"
#include "shared/client/expected_response.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using client::ApiError;

namespace {

client::HttpResponse responseOf(int status, std::string_view body, client::HttpHeaders headers = {})
{
    return {
        .status = status, .headers = std::move(headers), .body = core::SecretBytes::copyOf(body)};
}

/// Merges one section from all files of the API description.
QVariantMap described(QStringView section)
{
    QVariantMap merged;
    const QDir folder(qEnvironmentVariable("SB_SOURCE_DIR") + u"/server/openapi/description"_s);
    for (const QFileInfo &entry : folder.entryInfoList({u"*.json"_s})) {
        QFile file(entry.filePath());
        if (!file.open(QIODevice::ReadOnly))
            qFatal("Cannot read %s", qPrintable(file.fileName()));
        merged.insert(QJsonDocument::fromJson(file.readAll())[section].toObject().toVariantMap());
    }
    return merged;
}

} // namespace

class TestApiError : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void onlyDocumentedResponsesCountAsSuccess()
    {
        const QJsonObject schemas = QJsonObject::fromVariantMap(described(u"schemas"));
        const QJsonObject operations = QJsonObject::fromVariantMap(described(u"operations"));
        QVERIFY(operations.size() > 100);
        for (const QString &route : operations.keys()) {
            // The last two are called only by identity providers.
            if (route.startsWith(u"GET") || route.contains(u"/scim/") ||
                route.endsWith(u"/oidc/logout"))
                continue;
            const auto accepts = [&](int status, const QByteArray &body) {
                return client::isExpectedResponse(route.section(u' ', 0, 0).toLatin1(),
                                                  route.section(u' ', 1) + u"?a=b/c"_s,
                                                  responseOf(status, body.toStdString()));
            };
            for (const int status : {200, 201, 202, 204}) {
                const QJsonValue schema = operations[route][u"answers"][QString::number(status)];
                const QJsonValue one = schemas[schema.toString().remove(u"[]"_s)][u"examples"][0];
                const QJsonDocument example = schema.toString().endsWith(u"[]")
                                                  ? QJsonDocument(QJsonArray{one})
                                                  : QJsonDocument(one.toObject());
                QVERIFY2(accepts(status, example.toJson()) == schema.isString(),
                         qPrintable(u"%1: %2"_s.arg(route).arg(status)));
            }
            // The agent validates a claimed job itself.
            for (const char *body :
                 {"{}", "[]", R"({"status":"maintenance"})", R"({"id":"maintenance"})"})
                QVERIFY2(!accepts(200, body) || route.endsWith(u"/claim"), qPrintable(route));
        }
    }

    void problemJsonIsParsed()
    {
        const ApiError error = client::refusalOf(responseOf(
            422,
            R"({"type":"urn:sb:error:invalid_target","status":422,"error":"invalid_target",)"
            R"("message":"the target is wrong","correlation_id":"c-1",)"
            R"("errors":[{"pointer":"/target_secret_ref","detail":"is empty"}]})",
            {{"retry-after", "7"}}));
        QCOMPARE(error.kind, ApiError::Kind::Refused);
        QCOMPARE(error.status, 422);
        QCOMPARE(error.codeName, u"invalid_target"_s);
        QCOMPARE(error.error.code, core::ErrorCode::InvalidTarget);
        QCOMPARE(error.error.message, u"the target is wrong"_s);
        QCOMPARE(error.correlationId, u"c-1"_s);
        QCOMPARE(error.error.retryAfterSeconds, 7);
        QCOMPARE(error.error.details.size(), 1U);
        QCOMPARE(error.error.details.front().pointer, u"/target_secret_ref"_s);
        QCOMPARE(error.toText(),
                 u"422 invalid_target: the target is wrong. target_secret_ref is empty."_s);
    }

    void retryAfterMayBeADate()
    {
        const QByteArray now = "Fri, 31 Jan 2031 12:00:00 GMT";
        const auto secondsOf = [&](const QByteArray &value) {
            return responseOf(503, {}, {{"date", now}, {"retry-after", value}}).retryAfterSeconds();
        };
        QCOMPARE(secondsOf("Fri, 31 Jan 2031 12:00:30 GMT"), 30);
        QCOMPARE(secondsOf("Fri, 31 Jan 2031 11:00:00 GMT"), 0);
        QCOMPARE(secondsOf("Sat, 01 Feb 2031 12:00:00 GMT"), 3600);
        QCOMPARE(secondsOf("99999999999"), 3600);
        QCOMPARE(secondsOf("soon"), 0);
    }

    void unrecognizedBodyIsClassifiedByHttpStatus_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<core::ErrorCode>("code");
        QTest::addColumn<bool>("isTransient");
        using core::ErrorCode;
        QTest::newRow("text") << 404 << "not here"_ba << ErrorCode::NotFound << false;
        QTest::newRow("empty") << 409 << ""_ba << ErrorCode::Conflict << false;
        QTest::newRow("a code of the future")
            << 403 << R"({"error":"new_word","message":"m"})"_ba << ErrorCode::Forbidden << false;
        QTest::newRow("wrong types") << 400 << R"({"error":1,"message":[],"errors":{}})"_ba
                                     << ErrorCode::BadRequest << false;
        QTest::newRow("an array") << 500 << "[]"_ba << ErrorCode::Internal << true;
        QTest::newRow("a proxy's page") << 502 << "<html>"_ba << ErrorCode::Unavailable << true;
        QTest::newRow("busy") << 503 << ""_ba << ErrorCode::Unavailable << true;
        QTest::newRow("limited") << 429 << ""_ba << ErrorCode::RateLimited << true;
        QTest::newRow("never") << 501 << ""_ba << ErrorCode::NotImplemented << false;
    }

    void unrecognizedBodyIsClassifiedByHttpStatus()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, body);
        const ApiError error = client::refusalOf(responseOf(status, body.toStdString()));
        QTEST(error.error.code, "code");
        QTEST(error.isTransient(), "isTransient");
        QVERIFY(!error.error.message.isEmpty());
    }

    void gatewayErrorsAreDistinguishedFromServerErrors_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QByteArray>("type");
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<bool>("isForeign");
        const QByteArray json = "application/json";
        const QByteArray problem = "application/problem+json";
        QTest::newRow("a problem") << 404 << problem << R"({"error":"new_word"})"_ba << false;
        QTest::newRow("SCIM") << 401 << "application/scim+json"_ba
                              << R"({"error":"unauthenticated","correlation_id":"c"})"_ba << false;
        QTest::newRow("a probe") << 503 << json << R"({"status":"not_ready"})"_ba << false;
        QTest::newRow("our redirect")
            << 308 << "text/plain"_ba
            << "Behind a proxy, a path must not contain // or escaped letters."_ba << false;
        QTest::newRow("another redirect") << 308 << "text/plain"_ba
                                          << "Moved"_ba << true;
        QTest::newRow("a page") << 200 << "text/html"_ba
                                << "<html>"_ba << true;
        QTest::newRow("nothing") << 200 << ""_ba
                                 << ""_ba << true;
        QTest::newRow("one of our codes") << 404 << json << R"({"error":"not_found"})"_ba << true;
        QTest::newRow("another problem") << 401 << problem << R"({"title":"No"})"_ba << true;
    }

    void gatewayErrorsAreDistinguishedFromServerErrors()
    {
        QFETCH(int, status);
        QFETCH(QByteArray, type);
        QFETCH(QByteArray, body);
        QFETCH(bool, isForeign);
        const auto error = client::errorIn(
            responseOf(status, body.toStdString(), {{"content-type", type}}), "application/json");
        QVERIFY(error);
        QCOMPARE(error->isForeign(), isForeign);
        QCOMPARE(error->status, isForeign ? 0 : status);
    }

    void contentTypeWithCharsetIsAccepted()
    {
        QVERIFY(!client::errorIn(
            responseOf(200, "{}", {{"content-type", "Application/JSON; charset=utf-8"}}),
            "application/json"));
    }

    void proxySizeLimitAndTimeoutAreExplained()
    {
        const auto textOf = [](int status, std::string_view body) {
            return client::errorIn(responseOf(status, body), "application/json")
                .value()
                .error.message;
        };
        QVERIFY(textOf(413, "<html>").contains(u"client_max_body_size"));
        QVERIFY(textOf(504, "upstream request timeout").contains(u"A proxy"));
        QCOMPARE(
            textOf(413, R"({"error":"payload_too_large","message":"Ours.","correlation_id":"c"})"),
            u"Ours."_s);
    }

    void longMessageIsTruncated()
    {
        const std::string body = "{\"message\":\"" + std::string(100'000, 'x') + "\"}";
        QVERIFY(client::refusalOf(responseOf(500, body)).toText().size() < 600);
    }
};

QTEST_APPLESS_MAIN(TestApiError)
#include "tst_api_error.moc"
