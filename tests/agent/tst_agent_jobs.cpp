// sb-agent as a process: patch and read jobs.
#include "shared/core/uuid_text.h"
#include "tests/agent/agent_fixture.h"
#include "tests/support/programs/crypto_vectors.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb::test;

namespace {

const QByteArray canary = "canary-4f1d-\"quoted\"-\xc3\xa4";

const QByteArray canaryAsJson = "\"canary-4f1d-\\\"quoted\\\"-\xc3\xa4\"";

ScriptedRequest requestTo(const AgentFixture &fixture, const QByteArray &suffix)
{
    auto &plane = const_cast<ScriptedControlPlane &>(fixture.plane);
    for (const ScriptedRequest &request : plane.server().requests()) {
        if (request.target.endsWith(suffix))
            return request;
    }
    return {};
}

/// Returns the last part of the path of each call about the job.
QByteArrayList callsAbout(AgentFixture &fixture, const QUuid &job)
{
    QByteArrayList calls;
    for (const ScriptedRequest &request : fixture.plane.server().requests()) {
        if (request.target.contains(sb::core::toText(job).toLatin1()))
            calls.append(request.target.split('/').last());
    }
    return calls;
}

} // namespace

class TestAgentJobs : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<AgentFixture> m_fixture;

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<AgentFixture>(); }

    void cleanup()
    {
        // No test may leak a value outside the provider (invariant S4).
        const QByteArray output = m_fixture->agent ? m_fixture->agent->output() : QByteArray();
        QVERIFY2(!output.contains("canary-4f1d"), output.constData());
        m_fixture.reset();
    }

    void patchPreservesOtherKeysByteForByte()
    {
        m_fixture->writeSecret(u"app"_s,
                               R"({"n": 1.50e3, "A":"old", "o":{"x":[1,null]},"b":true})");
        const QFile::Permissions rights = QFile::permissions(m_fixture->pathOf(u"app"_s));
        const QUuid job = m_fixture->plane.addPatch(
            u"file"_s, u"app"_s, {{.key = u"A"_s, .value = canary}, {.key = u"B"_s, .value = ""}});
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(m_fixture->secret(u"app"_s), R"({"n": 1.50e3, "A":)" + canaryAsJson +
                                                  R"(, "o":{"x":[1,null]},"b":true,"B":""})");
        QCOMPARE(QFile::permissions(m_fixture->pathOf(u"app"_s)), rights);

        const ScriptedRequest claim = requestTo(*m_fixture, "/jobs/claim");
        QCOMPARE(claim.header("prefer"), "wait=12"_ba);
        const ScriptedRequest complete = requestTo(*m_fixture, "/complete");
        QVERIFY(!complete.header("x-claim-id").isEmpty());
        QVERIFY2(
            complete.body.startsWith(
                R"({"status":"succeeded","note":"Added as new keys: “B”.","version_before":")"),
            complete.body.constData());
        QTRY_VERIFY(
            m_fixture->agent->probe(u"/metrics"_s)
                .second.contains(R"(sb_agent_jobs_total{outcome="succeeded",type="patch"} 1)"));
        QVERIFY(!m_fixture->agent->probe(u"/metrics"_s).second.contains("canary"));
        const QByteArray jobLog =
            "\"job_id\":\"" + sb::core::toText(job).toLatin1() + "\",\"job_type\":\"patch\"";
        QTRY_VERIFY(m_fixture->agent->output().contains(jobLog));
    }

    /// A single invalid key must not fail a read that was approved for all keys.
    void readSkipsAndReportsUnsupportedKeyNames()
    {
        m_fixture->writeSecret(u"app"_s, R"({"A":"1","":"nameless","B":"2"})");
        const QUuid job = m_fixture->plane.addRead(u"file"_s, u"app"_s, {});
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QCOMPARE(end.status, u"succeeded"_s);
        QCOMPARE(end.note,
                 u"Skipped keys with unsupported names: “” (Key names cannot be empty.)"_s);
        const std::map<QString, QByteArray> expected{{u"A"_s, "1"}, {u"B"_s, "2"}};
        QCOMPARE(m_fixture->plane.postedFor(job), expected);
    }

    void aValueThatIsTooLargeIsNotSent()
    {
        const QByteArray most(1024 * 1024, 'x');
        m_fixture->writeSecret(u"app"_s, R"({"A":")" + most + R"(","BIG":"x)" + most + "\"}");
        m_fixture->writeSecret(u"only"_s, R"({"BIG":"x)" + most + "\"}");
        const QUuid all = m_fixture->plane.addRead(u"file"_s, u"app"_s, {});
        const QUuid named = m_fixture->plane.addRead(u"file"_s, u"app"_s, {u"A"_s, u"BIG"_s});
        const QUuid only = m_fixture->plane.addRead(u"file"_s, u"only"_s, {});
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(all).note, u"Skipped values larger than 1 MiB: “BIG”"_s);
        QCOMPARE(m_fixture->plane.postedFor(all).size(), std::size_t(1));
        for (const QUuid &job : {named, only}) {
            QCOMPARE(m_fixture->endOf(job).error,
                     u"Requests cannot read values larger than 1 MiB: “BIG”"_s);
            QVERIFY(m_fixture->plane.postedFor(job).empty());
        }
    }

    void readOfTooManyKeysFailsWithoutSendingValues()
    {
        QByteArray bundle = "{";
        for (int key = 0; key < 1001; ++key)
            bundle += "\"K" + QByteArray::number(key) + "\":\"\",";
        bundle.chop(1);
        m_fixture->writeSecret(u"app"_s, bundle + '}');
        const QUuid job = m_fixture->plane.addRead(u"file"_s, u"app"_s, {});
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QCOMPARE(end.status, u"failed"_s);
        QCOMPARE(
            end.error,
            u"The secret has 1,001 keys, but a request can read at most 1,000. Request only the "
            "keys that you need."_s);
        QVERIFY(m_fixture->plane.postedFor(job).empty());
    }

    void callsDoNotGrowWithKeys_data()
    {
        QTest::addColumn<int>("count");
        QTest::newRow("1 key") << 1;
        QTest::newRow("100 keys") << 100;
    }

    void callsDoNotGrowWithKeys()
    {
        QFETCH(int, count);
        std::vector<ScriptedWrap> wraps;
        std::map<QString, QByteArray> values;
        for (int key = 0; key < count; ++key) {
            wraps.push_back({.key = u"K%1"_s.arg(key), .value = canary + QByteArray::number(key)});
            values[wraps.back().key] = wraps.back().value;
        }
        const QUuid patch = m_fixture->plane.addPatch(u"file"_s, u"app"_s, wraps);
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(patch).status, u"succeeded"_s);
        QCOMPARE(callsAbout(*m_fixture, patch), QByteArrayList({"write", "complete"}));
        const QUuid read = m_fixture->plane.addRead(u"file"_s, u"app"_s, {});
        QCOMPARE(m_fixture->endOf(read).status, u"succeeded"_s);
        QCOMPARE(m_fixture->plane.postedFor(read), values);
        QCOMPARE(callsAbout(*m_fixture, read), QByteArrayList({"complete"}));
        QTRY_VERIFY(
            m_fixture->agent->probe(u"/metrics"_s)
                .second.contains(R"(sb_agent_jobs_total{outcome="succeeded",type="read"} 1)"));
    }

    void largeValuesAreSplitAcrossCalls()
    {
        m_fixture->plane.setValuesPerResponse(2);
        std::vector<ScriptedWrap> wraps;
        std::map<QString, QByteArray> values;
        for (const char key : {'A', 'B', 'C', 'D', 'E'}) {
            wraps.push_back(
                {.key = QString(QLatin1Char(key)), .value = QByteArray(300 * 1024, key)});
            values[wraps.back().key] = wraps.back().value;
        }
        const QUuid patch = m_fixture->plane.addPatch(u"file"_s, u"app"_s, wraps);
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(patch).status, u"succeeded"_s);
        QCOMPARE(callsAbout(*m_fixture, patch),
                 QByteArrayList({"write", "values?offset=2", "values?offset=4", "complete"}));
        const QUuid read = m_fixture->plane.addRead(u"file"_s, u"app"_s, {});
        QCOMPARE(m_fixture->endOf(read).status, u"succeeded"_s);
        QVERIFY(m_fixture->plane.postedFor(read) == values);
        QCOMPARE(callsAbout(*m_fixture, read), QByteArrayList({"values", "values", "complete"}));
        for (const ScriptedRequest &request : m_fixture->plane.server().requests())
            QVERIFY(request.body.size() < 1'000'000);
    }

    void patchFailsIfServerOmitsValues()
    {
        m_fixture->plane.setValuesPerResponse(0);
        const QUuid job =
            m_fixture->plane.addPatch(u"file"_s, u"app"_s, {{.key = u"K"_s, .value = "v"}});
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QVERIFY2(end.error.endsWith("The server did not send it."_L1), qPrintable(end.error));
        QVERIFY(end.wroteNothing);
        QCOMPARE(m_fixture->secret(u"app"_s), ""_ba);
    }

    /// Recording a write would replace the only evidence of what the earlier claim may have done.
    void retriedPatchKeepsEarlierRecord()
    {
        m_fixture->writeSecret(u"app"_s, R"({"K":"other"})");
        const QUuid job = m_fixture->plane.addPatch(
            u"file"_s, u"app"_s, {{.key = u"K"_s, .value = "v"}, {.key = u"L"_s, .value = "w"}});
        const QJsonObject earlier{{u"version"_s, u"1"_s}};
        m_fixture->plane.setRecord(job, earlier);
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"failed"_s);
        QCOMPARE(callsAbout(*m_fixture, job), QByteArrayList({"values", "complete"}));
        QCOMPARE(m_fixture->plane.recordOf(job).value(), earlier);
    }

    void patchOverNewerValueRecordsNoWrite()
    {
        m_fixture->writeSecret(u"app"_s, R"({"K":"newer"})");
        const QUuid job =
            m_fixture->plane.addPatch(u"file"_s, u"app"_s, {{.key = u"K"_s, .value = "v"}});
        const QJsonObject base{
            {u"keys"_s, QJsonArray{u"K"_s}}, {u"exists"_s, true}, {u"version"_s, u"1"_s}};
        m_fixture->plane.addToPayload(job, u"bases"_s, QJsonArray{base});
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QVERIFY2(end.error.contains("someone changed"_L1), qPrintable(end.error));
        QVERIFY(end.wroteNothing);
        QCOMPARE(callsAbout(*m_fixture, job), QByteArrayList({"values", "complete"}));
    }

    void readSucceedsIfFirewallBlocksAnotherKeyName()
    {
        m_fixture->plane.intercept([](const ScriptedRequest &request) {
            return request.body.contains("DROP TABLE")
                       ? std::optional(ScriptedResponse{.status = 403, .body = "Blocked"})
                       : std::nullopt;
        });
        m_fixture->writeSecret(u"app"_s, R"({"A":"1","DROP TABLE":"2"})");
        const QUuid job = m_fixture->plane.addRead(u"file"_s, u"app"_s, {u"A"_s});
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(m_fixture->plane.postedFor(job).at(u"A"_s), "1"_ba);
    }

    void patchCreatesMissingSecret()
    {
        const QUuid job =
            m_fixture->plane.addPatch(u"file"_s, u"team/app"_s, {{.key = u"K"_s, .value = "v"}});
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(m_fixture->secret(u"team/app"_s), R"({"K":"v"})"_ba);
    }

    void patchWithUnchangedValuesDoesNotRewriteFile()
    {
        // The formatting differs from the agent's own. Only an untouched file keeps it.
        const QByteArray before = R"( { "K" : "\u0076" , "n" : 1 } )";
        m_fixture->writeSecret(u"app"_s, before);
        const QUuid job =
            m_fixture->plane.addPatch(u"file"_s, u"app"_s, {{.key = u"K"_s, .value = "v"}});
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(m_fixture->secret(u"app"_s), before);
    }

    void sealedEnvelopeTestVectorIsDecrypted()
    {
        const QJsonObject vector =
            cryptoVectors(u"sealed_envelope"_s).value(u"cases"_s).toArray().first().toObject();
        m_fixture->variables[u"SB_AGENT_PRIVATE_KEY"_s] =
            vector.value(u"agent_private_key"_s).toString();
        const QUuid job = m_fixture->plane.addPatch(
            u"file"_s, u"app"_s,
            {{.key = u"K"_s,
              .value = fromBase64(vector, u"plaintext"_s),
              .sealed = sb::crypto::SealedEnvelope{
                  .ciphertext = fromBase64(vector, u"ciphertext"_s),
                  .nonce = fromBase64(vector, u"nonce"_s),
                  .ephemeralPublicKey = fromBase64(vector, u"ephemeral_public_key"_s)}}});
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        QCOMPARE(m_fixture->secret(u"app"_s), R"({"K":"s3cr3t-value"})"_ba);
        QVERIFY(requestTo(*m_fixture, "/public-key")
                    .body.contains(vector.value(u"agent_public_key"_s).toString().toLatin1()));
    }

    void invalidPatchFailsWithoutChangingSecret_data()
    {
        QTest::addColumn<QByteArray>("before");
        QTest::addColumn<QString>("ref");
        QTest::addColumn<ScriptedWrap>("wrap");
        QTest::addColumn<QString>("error");
        const auto row = [](const char *name, const QByteArray &before, const QString &ref,
                            const ScriptedWrap &wrap, const QString &error) {
            QTest::newRow(name) << before << ref << wrap << error;
        };
        const QByteArray bundle = R"({"K":"old"})";
        const ScriptedWrap good{.key = u"K"_s, .value = canary};
        const auto with = [&](const auto &change) {
            ScriptedWrap wrap = good;
            change(wrap);
            return wrap;
        };
        row("a value in the clear", bundle, u"app"_s, with([](ScriptedWrap &wrap) {
                wrap.isPlain = true;
                wrap.isSealed = false;
            }),
            u"not encrypted for this agent"_s);
        row("both forms", bundle, u"app"_s, with([](ScriptedWrap &wrap) { wrap.isPlain = true; }),
            u"not encrypted for this agent"_s);
        row("neither form", bundle, u"app"_s,
            with([](ScriptedWrap &wrap) { wrap.isSealed = false; }),
            u"not encrypted for this agent"_s);
        row("another hash", bundle, u"app"_s,
            with([](ScriptedWrap &wrap) { wrap.contentHash = QByteArray(64, 'a'); }),
            u"does not match its checksum"_s);
        row("an envelope that was changed", bundle, u"app"_s, with([](ScriptedWrap &wrap) {
                wrap.sealed = sb::crypto::SealedEnvelope{.ciphertext = QByteArray(40, 'c'),
                                                         .nonce = QByteArray(12, 'n'),
                                                         .ephemeralPublicKey = QByteArray(32, 'e')};
            }),
            u"Could not decrypt the value"_s);
        row("bytes that are no text", bundle, u"app"_s,
            with([](ScriptedWrap &wrap) { wrap.value = "canary-4f1d\xff"; }), u"“K”"_s);
        row("a target that is a list", "[1]", u"app"_s, good, u"not a JSON object"_s);
        row("a target in UTF-16 without a mark", QByteArray("{\0}\0", 4), u"app"_s, good,
            u"Save it as UTF-8"_s);
        row("a target that is no JSON", "K=canary-4f1d", u"app"_s, good, u"not a JSON object"_s);
        row("a target outside", bundle, u"../app"_s, good, u"must not contain “.”"_s);
    }

    void invalidPatchFailsWithoutChangingSecret()
    {
        QFETCH(QByteArray, before);
        QFETCH(QString, ref);
        QFETCH(ScriptedWrap, wrap);
        QFETCH(QString, error);
        m_fixture->writeSecret(u"app"_s, before);
        const QUuid job = m_fixture->plane.addPatch(u"file"_s, ref, {wrap});
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QCOMPARE(end.status, u"failed"_s);
        QVERIFY2(end.error.contains(error), qPrintable(end.error));
        QVERIFY2(!end.error.contains("canary"_L1), qPrintable(end.error));
        QVERIFY(end.wroteNothing);
        QCOMPARE(m_fixture->secret(u"app"_s), before);
    }

    void readJobUploadsOnlyRequestedKeys_data()
    {
        QTest::addColumn<QStringList>("keys");
        QTest::addColumn<QStringList>("posted");
        QTest::newRow("all") << QStringList() << QStringList{u"A"_s, u"E"_s, u"N"_s, u"O"_s};
        QTest::newRow("some") << QStringList{u"O"_s, u"A"_s} << QStringList{u"A"_s, u"O"_s};
        QTest::newRow("one is absent") << QStringList{u"A"_s, u"missing"_s} << QStringList{u"A"_s};
    }

    void readJobUploadsOnlyRequestedKeys()
    {
        QFETCH(QStringList, keys);
        QFETCH(QStringList, posted);
        m_fixture->writeSecret(u"app"_s, R"({"A":)" + canaryAsJson +
                                             R"(,"N":1.50,"O":{"a": [true]},"E":""})");
        const std::map<QString, QByteArray> values{
            {u"A"_s, canary}, {u"N"_s, "1.50"}, {u"O"_s, R"({"a":[true]})"}, {u"E"_s, ""}};
        const QUuid job = m_fixture->plane.addRead(u"file"_s, u"app"_s, keys);
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"succeeded"_s);
        std::map<QString, QByteArray> expected;
        for (const QString &key : posted)
            expected[key] = values.at(key);
        QCOMPARE(m_fixture->plane.postedFor(job), expected);
    }

    void readFailsIfSecretOrAllRequestedKeysAreMissing_data()
    {
        QTest::addColumn<QString>("ref");
        QTest::addColumn<QStringList>("keys");
        QTest::newRow("none of the keys") << u"app"_s << QStringList{u"x"_s, u"y"_s};
        QTest::newRow("no secret") << u"other"_s << QStringList();
        QTest::newRow("no directory") << u"a/b"_s << QStringList();
        QTest::newRow("nothing in it") << u"empty"_s << QStringList();
    }

    void readFailsIfSecretOrAllRequestedKeysAreMissing()
    {
        QFETCH(QString, ref);
        QFETCH(QStringList, keys);
        m_fixture->writeSecret(u"app"_s, R"({"A":"v"})");
        m_fixture->writeSecret(u"empty"_s, "{}");
        const QUuid job = m_fixture->plane.addRead(u"file"_s, ref, keys);
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"failed"_s);
        QVERIFY(m_fixture->plane.postedFor(job).empty());
    }

    void unsupportedJobFails_data()
    {
        QTest::addColumn<QString>("type");
        QTest::addColumn<QJsonObject>("payload");
        QTest::addColumn<QString>("error");
        const QJsonObject vault{{u"target_provider_type"_s, u"vault"_s},
                                {u"target_secret_ref"_s, u"app"_s}};
        const QJsonObject file{{u"target_provider_type"_s, u"file"_s},
                               {u"target_secret_ref"_s, u"app"_s}};
        QTest::newRow("a discovery of a provider it has not")
            << u"discover"_s << vault << u"does not serve stores of type vault"_s;
        QTest::newRow("a type of later") << u"rotate"_s << file << u"jobs of type rotate"_s;
        QTest::newRow("a provider it has not")
            << u"read"_s << vault << u"does not serve stores of type vault"_s;
        QTest::newRow("a patch of nothing") << u"patch"_s << file << u"it has no values"_s;
        QTest::newRow("an empty payload")
            << u"patch"_s << QJsonObject() << u"The job is not valid"_s;
    }

    void unsupportedJobFails()
    {
        QFETCH(QString, type);
        QFETCH(QJsonObject, payload);
        QFETCH(QString, error);
        // The real server sends no job for a store that the agent lacks.
        m_fixture->plane.ignoreClaimFilters();
        const QUuid job = m_fixture->plane.addJob(type, payload);
        m_fixture->start();
        const JobEnd end = m_fixture->endOf(job);
        QCOMPARE(end.status, u"failed"_s);
        QVERIFY2(end.error.contains(error), qPrintable(end.error));
    }

    void jobsAreCountedByType_data()
    {
        QTest::addColumn<QByteArray>("label");
        for (const char *type : {"patch", "read", "discover", "revoke"})
            QTest::newRow(type) << QByteArray(type);
        QTest::newRow("rotate") << "other"_ba;
    }

    void jobsAreCountedByType()
    {
        QFETCH(QByteArray, label);
        m_fixture->plane.ignoreClaimFilters();
        const QUuid job = m_fixture->plane.addJob(
            QString::fromLatin1(QTest::currentDataTag()),
            {{u"target_provider_type"_s, u"vault"_s}, {u"target_secret_ref"_s, u"app"_s}});
        m_fixture->start();
        QCOMPARE(m_fixture->endOf(job).status, u"failed"_s);
        const QByteArray series =
            R"(sb_agent_jobs_total{outcome="failed",type=")" + label + "\"} 1";
        QTRY_VERIFY(m_fixture->agent->probe(u"/metrics"_s).second.contains(series));
    }
};

QTEST_GUILESS_MAIN(TestAgentJobs)
#include "tst_agent_jobs.moc"
