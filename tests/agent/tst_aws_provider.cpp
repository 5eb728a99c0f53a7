// The provider `aws-sm` with a fake AWS Secrets Manager.
#include "shared/core/base64_text.h"
#include "tests/agent/aws_fixture.h"

#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;
using agent::AwsProvider;
using agent::StoredSecret;
using agent::Target;
using core::ErrorCode;
using core::SecretBytes;

namespace {

const QString ownLabel = u"secret-broker"_s;

SecretBytes bytesOf(const QByteArray &text)
{
    return SecretBytes::copyOf(text.toStdString());
}

QByteArray textOf(const SecretBytes &bytes)
{
    return QByteArray::fromStdString(std::string(bytes.view()));
}

} // namespace

class TestAwsProvider : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<AwsSecretsServer> m_aws;
    std::unique_ptr<AwsProvider> m_provider;
    crypto::SystemRandom m_random;
    const Target m_app{.jobId = QUuid::createUuid(), .secretRef = u"shop/db"_s};

    [[nodiscard]] StoredSecret stored(const Target &target) const
    {
        auto secret = m_provider->read(target, {});
        if (!secret)
            qFatal("cannot read: %s", qPrintable(secret.error().message));
        return std::move(*secret);
    }

    /// Returns the error's code, or nullopt after a successful write.
    std::optional<ErrorCode> write(const Target &target, const StoredSecret &before,
                                   const QByteArray &content)
    {
        const auto written = m_provider->write(target, before, bytesOf(content), {});
        return written ? std::nullopt : std::optional(written.error().code);
    }

    /// Repeats the write after a lost answer, like a job.
    std::optional<ErrorCode> writeAgain(const StoredSecret &before, const QByteArray &content)
    {
        const auto first = write(m_app, before, content);
        return first == ErrorCode::Unavailable ? write(m_app, before, content) : first;
    }

private Q_SLOTS:

    void init()
    {
        m_aws = std::make_unique<AwsSecretsServer>();
        m_provider = std::make_unique<AwsProvider>(settingsFor(*m_aws), m_random);
    }

    void cleanup()
    {
        m_provider.reset();
        m_aws.reset();
    }

    void jsonSecretIsReadAndWrittenVerbatim()
    {
        m_aws->put(m_app.secretRef, R"({"n": 1.50,"K":"old"})");
        const StoredSecret before = stored(m_app);
        QCOMPARE(textOf(before.content), R"({"n": 1.50,"K":"old"})"_ba);
        QCOMPARE(write(m_app, before, R"({"n":1.50,"K":"ü"})"), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"n":1.50,"K":"ü"})"_ba);
        QVERIFY(!m_aws->isBinary(m_app.secretRef));
        QCOMPARE(m_aws->history(m_app.secretRef).size(), 2U);
    }

    /// A draft changes nothing for readers.
    void writeErrorReportsWhetherValueMayHaveBeenWritten()
    {
        m_aws->put(m_app.secretRef, R"({"K":"old"})");
        const StoredSecret before = stored(m_app);
        for (const QByteArray &refused :
             {"DescribeSecret"_ba, "PutSecretValue"_ba, "UpdateSecretVersionStage"_ba}) {
            m_aws->intercept([refused](const QByteArray &operation) {
                return operation == refused ? std::optional(AwsFault{.type = "ThrottlingException"})
                                            : std::nullopt;
            });
            const auto failed = m_provider->write(m_app, before, bytesOf(R"({"K":"new"})"), {});
            QVERIFY(!failed);
            QCOMPARE(failed.error().code, ErrorCode::Unavailable);
            QCOMPARE(failed.error().mayHaveWritten, refused == "UpdateSecretVersionStage");
        }
    }

    /// AWS makes it current at once, whatever becomes of the call that moves the label.
    void firstValueBecomesCurrentEvenIfStageUpdateFails()
    {
        m_aws->createEmpty(m_app.secretRef);
        m_aws->intercept([](const QByteArray &operation) {
            return operation == "UpdateSecretVersionStage"
                       ? std::optional(AwsFault{.type = "AccessDeniedException"})
                       : std::nullopt;
        });
        const auto failed = m_provider->write(m_app, stored(m_app), bytesOf(R"({"K":"v"})"), {});
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"v"})"_ba);
        QVERIFY(!failed && failed.error().mayHaveWritten);
    }

    /// Most secrets that people create by hand are a password and nothing else.
    void plainTextStaysPlain_data()
    {
        QTest::addColumn<QByteArray>("text");
        QTest::newRow("password") << "s3cr3t"_ba;
        QTest::newRow("number") << "0012"_ba;
        QTest::newRow("two lines") << "-----BEGIN KEY-----\nabc\n"_ba;
        QTest::newRow("begins like JSON") << "{abc"_ba;
        QTest::newRow("list") << "[1,2]"_ba;
    }

    void plainTextStaysPlain()
    {
        QFETCH(QByteArray, text);
        m_aws->put(m_app.secretRef, text);
        const StoredSecret before = stored(m_app);
        QCOMPARE(QJsonDocument::fromJson(textOf(before.content)).object(),
                 (QJsonObject{{u"value"_s, QString::fromUtf8(text)}}));
        QCOMPARE(write(m_app, before, R"({"value":"new","K":"v"})"), ErrorCode::InvalidValue);
        const auto empty = m_provider->write(m_app, before, bytesOf(R"({"value":""})"), {});
        QVERIFY(!empty && empty.error().message.contains("empty"_L1));
        QCOMPARE(write(m_app, before, R"({"value":"new\n"})"), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), "new\n"_ba);
    }

    void binarySecretStaysBinary()
    {
        const QByteArray bytes("\x00\xff\x7f", 3);
        m_aws->putBytes(m_app.secretRef, bytes);
        const StoredSecret before = stored(m_app);
        QVERIFY(before.values == agent::ValueForm::Base64);
        QCOMPARE(textOf(before.content), "{\"value\":\"" + bytes.toBase64() + "\"}");
        QCOMPARE(write(m_app, before, R"({"value":"/wA="})"), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), QByteArray("\xff\x00", 2));
        QVERIFY(m_aws->isBinary(m_app.secretRef));
        m_aws->putBytes(m_app.secretRef, R"({"K":"v"})");
        const Target next{.jobId = QUuid::createUuid(), .secretRef = m_app.secretRef};
        QCOMPARE(write(next, stored(next), R"({"K":"w"})"), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"w"})"_ba);
        QVERIFY(m_aws->isBinary(m_app.secretRef));
    }

    void concurrentChangeCausesConflictAndIsPreserved()
    {
        m_aws->put(m_app.secretRef, R"({"K":"old"})");
        const StoredSecret before = stored(m_app);
        m_aws->put(m_app.secretRef, R"({"K":"theirs"})");
        QCOMPARE(write(m_app, before, R"({"K":"ours"})"), ErrorCode::Conflict);
        QCOMPARE(m_aws->count("PutSecretValue"), 0);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"theirs"})"_ba);
    }

    /// The other writer comes between the agent's last look and its write.
    void stagingLabelIsRemovedAfterWriteConflict()
    {
        m_aws->put(m_app.secretRef, R"({"K":"old"})");
        const StoredSecret before = stored(m_app);
        m_aws->intercept([this](const QByteArray &operation) {
            if (operation == "UpdateSecretVersionStage" && m_aws->count(operation) == 1)
                m_aws->put(m_app.secretRef, R"({"K":"theirs"})");
            return std::optional<AwsFault>();
        });
        QCOMPARE(write(m_app, before, R"({"K":"ours"})"), ErrorCode::Conflict);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"theirs"})"_ba);
        QCOMPARE(m_aws->versions(m_app.secretRef), 3);
        QCOMPARE(m_aws->countLabel(m_app.secretRef, ownLabel), 0);
        // The patch starts again with the new version.
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"ours"})"), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"ours"})"_ba);
    }

    void lostResponseIsReportedAsPossibleWriteWithoutRetry_data()
    {
        QTest::addColumn<QByteArray>("operation");
        for (const char *operation : {"CreateSecret", "PutSecretValue", "UpdateSecretVersionStage",
                                      "DeleteSecret", "RestoreSecret"})
            QTest::newRow(operation) << QByteArray(operation);
    }

    /// AWS makes the change, loses the response, and would refuse the same call again.
    void lostResponseIsReportedAsPossibleWriteWithoutRetry()
    {
        QFETCH(QByteArray, operation);
        if (operation == "PutSecretValue")
            m_aws->createEmpty(m_app.secretRef);
        else if (operation != "CreateSecret")
            m_aws->put(m_app.secretRef, R"({"K":"old"})");
        const StoredSecret before = stored(m_app);
        m_aws->intercept([&](const QByteArray &called) -> std::optional<AwsFault> {
            if (called != operation)
                return std::nullopt;
            return m_aws->count(called) == 1 ? AwsFault{.kind = AwsFault::Kind::CutAfter}
                                             : AwsFault{.status = 403};
        });
        const auto isInDoubt = [](const auto &done) {
            return !done && done.error().mayHaveWritten;
        };
        if (operation == "DeleteSecret")
            QVERIFY(isInDoubt(m_provider->remove(m_app, before, {})));
        else if (operation == "RestoreSecret")
            QVERIFY(isInDoubt(m_provider->restore(m_app, before, {})));
        else
            QVERIFY(isInDoubt(m_provider->write(m_app, before, bytesOf(R"({"K":"ours"})"), {})));
        QCOMPARE(m_aws->count(operation), 1);
    }

    void retryAfterLostResponseCreatesNoDuplicateVersion_data()
    {
        QTest::addColumn<QByteArray>("operation");
        QTest::addColumn<int>("kind");
        for (const char *operation : {"PutSecretValue", "UpdateSecretVersionStage"}) {
            for (const auto kind :
                 {AwsFault::Kind::CutBefore, AwsFault::Kind::CutAfter, AwsFault::Kind::Half})
                QTest::addRow("%s %d", operation, static_cast<int>(kind))
                    << QByteArray(operation) << static_cast<int>(kind);
        }
    }

    void retryAfterLostResponseCreatesNoDuplicateVersion()
    {
        QFETCH(QByteArray, operation);
        QFETCH(int, kind);
        m_aws->put(m_app.secretRef, R"({"K":"old"})");
        const StoredSecret before = stored(m_app);
        m_aws->intercept([&](const QByteArray &called) {
            return called == operation && m_aws->count(called) == 1
                       ? std::optional(AwsFault{.kind = static_cast<AwsFault::Kind>(kind)})
                       : std::nullopt;
        });
        QCOMPARE(writeAgain(before, R"({"K":"ours"})"), std::nullopt);
        QVERIFY(m_aws->count(operation) > 0);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"ours"})"_ba);
        QCOMPARE(m_aws->versions(m_app.secretRef), 2);
        QCOMPARE(m_aws->history(m_app.secretRef).size(), 2U);
    }

    /// A later claim of the job must not undo a change that came after the job's write.
    void repeatedWriteBySameJobIsSkipped()
    {
        m_aws->put(m_app.secretRef, R"({"K":"old"})");
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"ours"})"), std::nullopt);
        m_aws->put(m_app.secretRef, R"({"K":"later"})");
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"ours"})"), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"later"})"_ba);
        const Target other{.jobId = QUuid::createUuid(), .secretRef = m_app.secretRef};
        QCOMPARE(write(other, stored(other), R"({"K":"next"})"), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"next"})"_ba);
    }

    /// The new value of a plain text can itself be a JSON object. A later claim then finds a secret
    /// of another form.
    void repeatedWriteIsSkippedEvenIfTextBecameJson()
    {
        const QByteArray document = "{\"a\":\"b\"}";
        const QByteArray value = "\"value\":\"{\\\"a\\\":\\\"b\\\"}\"}";
        m_aws->put(m_app.secretRef, "changeme");
        QCOMPARE(write(m_app, stored(m_app), "{" + value), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), document);
        QCOMPARE(write(m_app, stored(m_app), "{\"a\":\"b\"," + value), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), document);
        // With the added key, the secret would be too large.
        const QByteArray large = "{\"value\":\"" + QByteArray(65'536, 'x') + "\"}";
        QCOMPARE(write(m_app, stored(m_app), large), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), document);
    }

    /// AWS keeps only the label of the previous version, so the job's write is not certain.
    void retriedWriteFailsIfSecretHasSinceChangedTwice()
    {
        m_aws->put(m_app.secretRef, R"({"K":"old"})");
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"ours"})"), std::nullopt);
        m_aws->put(m_app.secretRef, R"({"K":"later"})");
        m_aws->put(m_app.secretRef, R"({"K":"latest"})");
        const auto again = m_provider->write(m_app, stored(m_app), bytesOf(R"({"K":"ours"})"), {});
        QVERIFY(!again);
        QVERIFY(again.error().mayHaveWritten);
        QVERIFY(again.error().message.contains("may have written"_L1));
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"latest"})"_ba);
        // Another job is free to change the secret.
        const Target other{.jobId = QUuid::createUuid(), .secretRef = m_app.secretRef};
        QCOMPARE(write(other, stored(other), R"({"K":"next"})"), std::nullopt);
    }

    /// The agent ended between its draft and the change of the label.
    void stagedButUnpromotedVersionDoesNotCountAsWritten()
    {
        m_aws->put(m_app.secretRef, R"({"K":"old"})");
        m_aws->intercept([](const QByteArray &operation) {
            return operation == "UpdateSecretVersionStage"
                       ? std::optional(AwsFault{.kind = AwsFault::Kind::CutBefore})
                       : std::nullopt;
        });
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"ours"})"), ErrorCode::Unavailable);
        m_aws->intercept({});
        m_aws->put(m_app.secretRef, R"({"K":"theirs"})");
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"ours"})"), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"ours"})"_ba);
    }

    void writeToReplicaFailsAndNamesPrimaryRegion()
    {
        m_aws->put(m_app.secretRef, R"({"K":"old"})");
        m_aws->setPrimaryRegion(m_app.secretRef, u"us-east-1"_s);
        const auto refused = m_provider->write(m_app, stored(m_app), bytesOf(R"({"K":"new"})"), {});
        QVERIFY(!refused);
        QVERIFY(refused.error().message.contains("us-east-1"_L1));
        QCOMPARE(m_aws->count("PutSecretValue"), 0);
        m_aws->setPrimaryRegion(m_app.secretRef, u"eu-central-1"_s);
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"new"})"), std::nullopt);
    }

    void newSecretsAreCreated()
    {
        const StoredSecret before = stored(m_app);
        QVERIFY(!before.exists);
        QCOMPARE(before.place, u"in region eu-central-1"_s);
        m_aws->intercept([this](const QByteArray &operation) {
            return operation == "CreateSecret" && m_aws->count(operation) == 1
                       ? std::optional(AwsFault{.kind = AwsFault::Kind::CutAfter})
                       : std::nullopt;
        });
        QCOMPARE(writeAgain(before, R"({"K":"v"})"), std::nullopt);
        QCOMPARE(m_aws->count("CreateSecret"), 1);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"v"})"_ba);
        QCOMPARE(m_aws->versions(m_app.secretRef), 1);
        // Another client created the secret after the agent looked for it.
        const Target taken{.jobId = QUuid::createUuid(), .secretRef = u"shop/taken"_s};
        const StoredSecret nothing = stored(taken);
        m_aws->put(taken.secretRef, R"({"K":"theirs"})");
        QCOMPARE(write(taken, nothing, R"({"K":"v"})"), ErrorCode::Conflict);
    }

    /// Terraform, for example, creates secrets without a value.
    void emptySecretGetsValueWithoutBeingRecreated()
    {
        m_aws->createEmpty(m_app.secretRef);
        const StoredSecret before = stored(m_app);
        QVERIFY(!before.exists);
        QCOMPARE(write(m_app, before, R"({"K":"v"})"), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"v"})"_ba);
        QCOMPARE(m_aws->count("CreateSecret"), 0);
    }

    void writesToOversizedManagedOrDeletedSecretsAreRejected()
    {
        m_aws->put(m_app.secretRef, "{}");
        const StoredSecret before = stored(m_app);
        const auto withBytes = [](qsizetype bytes) {
            const QByteArray frame = "{\"K\":\"\"}";
            return QByteArray(frame).insert(frame.size() - 2,
                                            QByteArray(bytes - frame.size(), 'x'));
        };
        const auto refused = m_provider->write(m_app, before, bytesOf(withBytes(65'537)), {});
        QVERIFY(!refused && refused.error().code == ErrorCode::InvalidValue);
        QVERIFY2(!refused.error().message.contains(u"537"_s), "the requester reads this");
        QCOMPARE(write(m_app, before, withBytes(65'536)), std::nullopt);
        m_aws->setOwner(m_app.secretRef, u"rds"_s);
        QCOMPARE(write(m_app, stored(m_app), "{}"), ErrorCode::InvalidValue);
        m_aws->setOwner(m_app.secretRef, {});
        m_aws->markDeleted(m_app.secretRef);
        const auto gone = m_provider->read(m_app, {});
        QVERIFY(gone && !gone->exists && !gone->isOnlyName);
        QVERIFY(gone->whyReadOnly.contains("restore-secret"_L1));
        QCOMPARE(write(m_app, before, "{}"), ErrorCode::WrongState);
    }

    void deleteIsAbortedIfClaimIsLost()
    {
        m_aws->put(m_app.secretRef, "{}");
        Target lost = m_app;
        lost.holdsClaim = [] { return false; };
        QCOMPARE(m_provider->remove(lost, stored(lost), {}).error().code, ErrorCode::ClaimLost);
        QCOMPARE(m_aws->count("DeleteSecret"), 0);
    }

    void secretMustMatchTagFilterAndRegion()
    {
        m_aws->put(m_app.secretRef, "{}");
        m_aws->setTags(m_app.secretRef, {{u"team"_s, u"pay"_s}});
        Target target = m_app;
        target.config = {{u"tagFilter"_s, QJsonObject{{u"team"_s, u"pay"_s}}}};
        QCOMPARE(write(target, stored(target), R"({"K":"v"})"), std::nullopt);
        target.config = {{u"tagFilter"_s, QJsonObject{{u"team"_s, u"hr"_s}}}};
        QCOMPARE(m_provider->read(target, {}).error().code, ErrorCode::InvalidValue);
        QCOMPARE(write(target, stored(m_app), R"({"K":"w"})"), ErrorCode::InvalidValue);
        target.config = {{u"region"_s, u"eu-west-1"_s}};
        QCOMPARE(m_provider->read(target, {}).error().code, ErrorCode::InvalidValue);
        target = {.secretRef = u"arn:aws:secretsmanager:eu-central-1:1:secret:x"_s};
        QCOMPARE(m_provider->read(target, {}).error().code, ErrorCode::InvalidValue);
    }

    void secretsAreListedInPages()
    {
        for (const char *name : {"hr/a", "shop/a", "shop/b", "shop/c", "shop/d", "shop/e"}) {
            m_aws->put(QString::fromLatin1(name), "{}");
            m_aws->setTags(QString::fromLatin1(name), {{u"team"_s, u"shop"_s}});
        }
        m_aws->setTags(u"shop/c"_s, {{u"team"_s, u"shopping"_s}});
        m_aws->markDeleted(u"shop/d"_s);
        // Each page is repeated on its own.
        m_aws->intercept([this](const QByteArray &operation) {
            return operation == "ListSecrets" && m_aws->count(operation) == 2
                       ? std::optional(AwsFault{.type = "ThrottlingException"})
                       : std::nullopt;
        });
        const auto listed =
            m_provider->list({.config = {{u"tagFilter"_s, QJsonObject{{u"team"_s, u"shop"_s}}}},
                              .scope = u"shop/"_s},
                             {});
        QVERIFY(listed);
        QStringList names;
        for (const agent::ListedSecret &secret : *listed)
            names.append(secret.secretRef);
        QCOMPARE(names, (QStringList{u"shop/a"_s, u"shop/b"_s, u"shop/e"_s}));
        QCOMPARE(listed->front().labels, (QJsonObject{{u"team"_s, u"shop"_s}}));
        QCOMPARE(listed->front().version, m_aws->versionWith(u"shop/a"_s, u"AWSCURRENT"_s));
        QVERIFY(listed->front().updatedAt == core::Timestamp{1'750'000'001'250'000});
        QCOMPARE(m_aws->count("GetSecretValue"), 0);
        QCOMPARE(m_provider->list({}, {})->size(), 5U);
    }

    /// The time of the last change would be that of a tag.
    void listingIncludesCreationTimeOfCurrentVersion()
    {
        const auto listedTime = [&] {
            return m_provider->list({}, {}).value().at(0).versionCreatedAt;
        };
        const auto refuse = [&](const QByteArray &type) {
            m_aws->intercept([type](const QByteArray &operation) {
                return operation == "ListSecretVersionIds" ? std::optional(AwsFault{.type = type})
                                                           : std::nullopt;
            });
        };
        for (const char *text : {"1", "2", "3"})
            m_aws->put(m_app.secretRef, text);
        refuse("ThrottlingException");
        QVERIFY(!listedTime());
        m_aws->intercept({});
        const core::Timestamp third{1'700'000'002'250'000};
        QVERIFY(listedTime() == third);
        const int asked = m_aws->count("ListSecretVersionIds");
        QVERIFY(listedTime() == third);
        QCOMPARE(m_aws->count("ListSecretVersionIds"), asked);

        // A denial fails nothing, and is not provoked again.
        m_aws->put(m_app.secretRef, "4");
        refuse("AccessDeniedException");
        QVERIFY(!listedTime());
        QVERIFY(!listedTime());
        QCOMPARE(m_aws->count("ListSecretVersionIds"), asked + 1);
    }

    /// AWS may refuse a label that has moved, and still describe the secret as before.
    void staleSecretDescriptionCausesRetryableConflict()
    {
        m_aws->put(m_app.secretRef, R"({"K":"old"})");
        m_aws->intercept([this](const QByteArray &operation) {
            return operation == "UpdateSecretVersionStage" && m_aws->count(operation) == 1
                       ? std::optional(AwsFault{.type = "InvalidParameterException"})
                       : std::nullopt;
        });
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"ours"})"), ErrorCode::Conflict);
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"ours"})"), std::nullopt);
        QCOMPARE(m_aws->content(m_app.secretRef), R"({"K":"ours"})"_ba);
    }

    void listingSupportsMoreThanTenTagFilters()
    {
        QJsonObject tags;
        for (int at = 0; at < 11; ++at)
            tags[u"tag%1"_s.arg(at)] = u"x"_s;
        m_aws->put(u"shop/a"_s, "{}");
        m_aws->setTags(u"shop/a"_s, tags);
        m_aws->put(u"shop/b"_s, "{}");
        m_aws->setTags(u"shop/b"_s, {{u"tag0"_s, u"x"_s}});
        const auto listed =
            m_provider->list({.config = {{u"tagFilter"_s, tags}}, .scope = u"shop/"_s}, {});
        QVERIFY(listed);
        QCOMPARE(listed->size(), 1U);
    }

    void probeSucceedsWithoutIamPermissions()
    {
        QVERIFY(m_provider->probe({}));
        m_aws->intercept(
            [](const QByteArray &) { return AwsFault{.type = "AccessDeniedException"}; });
        QVERIFY(m_provider->probe({}));
        m_aws->intercept(
            [](const QByteArray &) { return AwsFault{.type = "ExpiredTokenException"}; });
        QVERIFY(agent::isStoreTrouble(m_provider->probe({}).error()));
    }
};

QTEST_GUILESS_MAIN(TestAwsProvider)
#include "tst_aws_provider.moc"
