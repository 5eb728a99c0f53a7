// The provider `kubernetes` with a fake API server.
#include "agent/kubernetes/kubernetes_provider.h"
#include "shared/core/uuid_text.h"
#include "tests/support/fakes/kubernetes_server.h"

#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>
#include <QUrlQuery>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test;
using agent::KubernetesProvider;
using agent::StoredSecret;
using agent::Target;
using core::ErrorCode;
using core::SecretBytes;

namespace {

using Values = QMap<QString, QByteArray>;

QJsonObject metadataWith(const QString &group, const QString &name, const QString &value)
{
    return {{u"metadata"_s, QJsonObject{{group, QJsonObject{{name, value}}}}}};
}

/// Metadata of a Secret in which these clients manage one key each. `note` is an annotation.
QJsonObject managedBy(const QString &operation, const QList<std::pair<QString, QString>> &clients,
                      const QString &note = {})
{
    QJsonArray fields;
    for (const auto &[manager, key] : clients)
        fields.append(
            QJsonObject{{u"manager"_s, manager},
                        {u"operation"_s, operation},
                        {u"fieldsV1"_s,
                         QJsonObject{{u"f:data"_s, QJsonObject{{u"f:"_s + key, QJsonObject()}}}}}});
    QJsonObject metadata{{u"managedFields"_s, fields}};
    if (!note.isEmpty())
        metadata[u"annotations"_s] = QJsonObject{{note, u"true"_s}};
    return {{u"metadata"_s, metadata}};
}

QJsonObject ownedBy(const QString &group, const QString &kind)
{
    const QJsonObject owner{{u"apiVersion"_s, group}, {u"kind"_s, kind}, {u"name"_s, u"shop"_s}};
    return {{u"metadata"_s, QJsonObject{{u"ownerReferences"_s, QJsonArray{owner}}}}};
}

} // namespace

class TestKubernetesProvider : public QObject
{
    Q_OBJECT

private:
    QTemporaryDir m_dir;
    std::unique_ptr<KubernetesServer> m_cluster;
    std::unique_ptr<KubernetesProvider> m_provider;
    crypto::SystemRandom m_random;
    const Target m_app{
        .jobId = QUuid::createUuid(), .secretRef = u"shop/db"_s, .patchedKeys = {u"K"_s}};

    [[nodiscard]] agent::KubernetesSettings settings(const QByteArray &path = {}) const
    {
        const QByteArray text =
            "current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\n"
            "clusters: [{name: k, cluster: {server: \"" +
            m_cluster->url().toString().toLatin1() + path +
            "\"}}]\nusers: [{name: u, user: {token: " + m_cluster->token() + "}}]\n";
        QFile file(m_dir.filePath(u"config"_s));
        if (!file.open(QIODevice::WriteOnly) || file.write(text) != text.size() ||
            !file.setPermissions(QFile::ReadOwner | QFile::WriteOwner))
            qFatal("cannot write the kubeconfig");
        return {.config = file.fileName()};
    }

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
        const auto written =
            m_provider->write(target, before, SecretBytes::copyOf(content.toStdString()), {});
        return written ? std::nullopt : std::optional(written.error().code);
    }

private Q_SLOTS:

    void init()
    {
        m_cluster = std::make_unique<KubernetesServer>();
        m_provider = std::make_unique<KubernetesProvider>(settings(), m_random);
    }

    void cleanup()
    {
        m_provider.reset();
        m_cluster.reset();
    }

    void onlyThePatchedKeyIsSent()
    {
        const QByteArray bytes("\x00\xff", 2);
        m_cluster->put(m_app.secretRef, {{u"blob"_s, bytes}, {u"K"_s, "old"}},
                       metadataWith(u"labels"_s, u"team"_s, u"pay"_s));
        const StoredSecret before = stored(m_app);
        QVERIFY(before.values == agent::ValueForm::Base64);
        QVERIFY(before.whyReadOnly.isEmpty() && before.remark.isEmpty());
        QCOMPARE(write(m_app, before, R"({"K":"bmV3","blob":"AP8="})"), std::nullopt);
        QCOMPARE(m_cluster->values(m_app.secretRef), (Values{{u"blob"_s, bytes}, {u"K"_s, "new"}}));
        const QJsonObject metadata = m_cluster->object(m_app.secretRef)["metadata"_L1].toObject();
        QCOMPARE(metadata["labels"_L1]["team"_L1].toString(), u"pay"_s);
        QCOMPARE(metadata["annotations"_L1]["secret-broker/job"_L1].toString(),
                 core::toText(m_app.jobId));
        QVERIFY(!m_cluster->requests().back().body.contains("blob"));
    }

    void concurrentChangeCausesConflictAndIsPreserved()
    {
        m_cluster->put(m_app.secretRef, {{u"K"_s, "old"}});
        const StoredSecret before = stored(m_app);
        m_cluster->put(m_app.secretRef, {{u"K"_s, "theirs"}});
        QCOMPARE(write(m_app, before, R"({"K":"bmV3"})"), ErrorCode::Conflict);
        QCOMPARE(m_cluster->values(m_app.secretRef), (Values{{u"K"_s, "theirs"}}));
        const StoredSecret known = stored(m_app);
        m_cluster->remove(m_app.secretRef);
        QCOMPARE(write(m_app, known, R"({"K":"bmV3"})"), ErrorCode::Conflict);
    }

    /// A later claim of the job must not undo a change that came after the job's write.
    void repeatedWriteBySameJobIsSkipped()
    {
        m_cluster->put(m_app.secretRef, {{u"K"_s, "old"}});
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"bmV3"})"), std::nullopt);
        m_cluster->put(m_app.secretRef, {{u"K"_s, "later"}});
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"bmV3"})"), std::nullopt);
        QCOMPARE(m_cluster->values(m_app.secretRef), (Values{{u"K"_s, "later"}}));
    }

    /// After a lost response, it is unknown whose write replaced a version.
    void annotationsIdentifyWhichJobWroteSecret()
    {
        const auto settled = [this](const Target &target, const QString &version) {
            const auto found =
                m_provider->settle(target, version, stored(target),
                                   [](const StoredSecret &) { return agent::Holds::No; }, {});
            return found ? *found : agent::Settled{};
        };
        const Target next{.jobId = QUuid::createUuid(), .secretRef = m_app.secretRef};
        const Target never{.jobId = QUuid::createUuid(), .secretRef = m_app.secretRef};
        m_cluster->put(m_app.secretRef, {{u"K"_s, "old"}});
        const QString first = stored(m_app).shownVersion;
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"bmV3"})"), std::nullopt);
        const QString second = stored(m_app).shownVersion;
        QCOMPARE(write(next, stored(next), R"({"K":"bmV4dA=="})"), std::nullopt);
        m_cluster->put(m_app.secretRef, {{u"K"_s, "theirs"}});

        QCOMPARE(settled(m_app, first).outcome, agent::WriteOutcome::Written);
        QCOMPARE(settled(m_app, first).version, second);
        // Only the other client knows which version followed.
        QCOMPARE(settled(next, second).outcome, agent::WriteOutcome::Written);
        QCOMPARE(settled(next, second).version, QString());
        QCOMPARE(settled(never, first).outcome, agent::WriteOutcome::NotWritten);
        const QString third =
            m_cluster->object(m_app.secretRef)["metadata"_L1]["resourceVersion"_L1].toString();
        m_cluster->put(m_app.secretRef, {{u"K"_s, "again"}});
        QCOMPARE(settled(never, third).outcome, agent::WriteOutcome::Unknown);
    }

    void newSecretsAreCreated()
    {
        const StoredSecret before = stored(m_app);
        QVERIFY(!before.exists);
        QCOMPARE(write(m_app, before, R"({"K":"bmV3"})"), std::nullopt);
        QCOMPARE(m_cluster->values(m_app.secretRef), (Values{{u"K"_s, "new"}}));
        QCOMPARE(m_cluster->object(m_app.secretRef)["type"_L1].toString(), u"Opaque"_s);
        QCOMPARE(write(m_app, before, R"({"K":"bmV3"})"), ErrorCode::Conflict);
    }

    /// An Ingress and a kubelet accept only Secrets of their type, and it can never change.
    void newSecretTypeIsInferredFromKeys_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("type");
        QTest::newRow("certificate")
            << R"({"tls.crt":"eA==","tls.key":"eA=="})"_ba << u"kubernetes.io/tls"_s;
        QTest::newRow("no key of the certificate") << R"({"tls.crt":"eA=="})"_ba << u"Opaque"_s;
        QTest::newRow("registry") << R"({".dockerconfigjson":"e30="})"_ba
                                  << u"kubernetes.io/dockerconfigjson"_s;
    }

    void newSecretTypeIsInferredFromKeys()
    {
        QFETCH(QByteArray, content);
        QCOMPARE(write(m_app, stored(m_app), content), std::nullopt);
        QTEST(m_cluster->object(m_app.secretRef)["type"_L1].toString(), "type");
    }

    /// The agent's process may have been frozen since it read the Secret.
    void writeIsAbortedIfClaimIsLost()
    {
        m_cluster->put(m_app.secretRef, {{u"K"_s, "old"}});
        Target late = m_app;
        late.holdsClaim = [] { return false; };
        const auto ended =
            m_provider->write(late, stored(late), SecretBytes::copyOf(R"({"K":"bmV3"})"), {});
        QVERIFY(!ended && !ended.error().mayHaveWritten);
        QCOMPARE(ended.error().code, ErrorCode::ClaimLost);
        QCOMPARE(m_cluster->values(m_app.secretRef), (Values{{u"K"_s, "old"}}));
    }

    void toolsThatManageSecretAreReported_data()
    {
        QTest::addColumn<QJsonObject>("more");
        QTest::addColumn<QString>("whyReadOnly");
        QTest::addColumn<QString>("remark");
        const QString nothing;
        QTest::newRow("external secrets")
            << ownedBy(u"external-secrets.io/v1"_s, u"ExternalSecret"_s)
            << u"ExternalSecret “shop”"_s << nothing;
        QTest::newRow("external secrets that merge")
            << metadataWith(u"labels"_s, u"reconcile.external-secrets.io/managed"_s, u"true"_s)
            << u"External Secrets"_s << nothing;
        QTest::newRow("sealed secrets") << ownedBy(u"bitnami.com/v1alpha1"_s, u"SealedSecret"_s)
                                        << u"SealedSecret “shop”"_s << nothing;
        QTest::newRow("cert-manager")
            << metadataWith(u"annotations"_s, u"cert-manager.io/certificate-name"_s, u"web"_s)
            << u"Certificate “web”"_s << nothing;
        QTest::newRow("a left certificate")
            << metadataWith(u"annotations"_s, u"cert-manager.io/certificate-name"_s, u"web"_s)
            << u"remove the annotation cert-manager.io/certificate-name"_s << nothing;
        const QString external = u"externalsecrets.external-secrets.io/shop"_s;
        QJsonObject merging = managedBy(u"Update"_s, {{external, u"other"_s}});
        QJsonObject metadata = merging["metadata"_L1].toObject();
        metadata[u"labels"_s] =
            QJsonObject{{u"reconcile.external-secrets.io/managed"_s, u"true"_s}};
        merging[u"metadata"_s] = metadata;
        QTest::newRow("external secrets that merge another key") << merging << nothing << nothing;
        const QString sealed = u"sealedsecrets.bitnami.com/"_s;
        QTest::newRow("a sealed secret that merges this key")
            << managedBy(u"Update"_s, {{u"controller"_s, u"K"_s}}, sealed + u"patch"_s)
            << u"SealedSecret “db”"_s << nothing;
        QTest::newRow("a sealed secret that merges another key")
            << managedBy(u"Update"_s, {{u"controller"_s, u"other"_s}}, sealed + u"patch"_s)
            << nothing << nothing;
        QTest::newRow("a sealed secret that owns nothing")
            << metadataWith(u"annotations"_s, sealed + u"skip-set-owner-references"_s, u"true"_s)
            << nothing << u"SealedSecret “db”"_s;
        QTest::newRow("server-side apply")
            << managedBy(u"Apply"_s, {{u"kubectl"_s, u"K"_s}}) << nothing << u"“kubectl”"_s;
        const QJsonObject asText{
            {u"manager"_s, u"kubectl"_s},
            {u"operation"_s, u"Apply"_s},
            {u"fieldsV1"_s,
             QJsonObject{{u"f:stringData"_s, QJsonObject{{u"f:K"_s, QJsonObject()}}}}}};
        QTest::newRow("server-side apply of stringData")
            << QJsonObject{{u"metadata"_s, QJsonObject{{u"managedFields"_s, QJsonArray{asText}}}}}
            << nothing << u"“kubectl”"_s;
        QTest::newRow("server-side apply of another key")
            << managedBy(u"Apply"_s, {{u"kubectl"_s, u"other"_s}}) << nothing << nothing;
        QTest::newRow("being deleted")
            << QJsonObject{{u"metadata"_s,
                            QJsonObject{{u"deletionTimestamp"_s, u"2026-06-01T00:00:00Z"_s}}}}
            << u"is deleting this Secret"_s << nothing;
        QTest::newRow("another controller")
            << ownedBy(u"postgres.example/v1"_s, u"Cluster"_s) << nothing << u"Cluster “shop”"_s;
        QTest::newRow("helm") << metadataWith(u"annotations"_s, u"meta.helm.sh/release-name"_s,
                                              u"web"_s)
                              << nothing << u"Helm release “web”"_s;
        QTest::newRow("flux") << metadataWith(u"labels"_s, u"kustomize.toolkit.fluxcd.io/name"_s,
                                              u"apps"_s)
                              << nothing << u"Flux Kustomization “apps”"_s;
        QTest::newRow("argo cd") << metadataWith(u"annotations"_s,
                                                 u"argocd.argoproj.io/tracking-id"_s,
                                                 u"web:/Secret:shop/db"_s)
                                 << nothing << u"Argo CD application “web”"_s;
        QTest::newRow("argo cd with labels")
            << metadataWith(u"labels"_s, u"argocd.argoproj.io/instance"_s, u"web"_s) << nothing
            << u"Argo CD application “web”"_s;
        QTest::newRow("kubectl apply")
            << metadataWith(u"annotations"_s, u"kubectl.kubernetes.io/last-applied-configuration"_s,
                            u"{}"_s)
            << nothing << u"kubectl apply"_s;
        QTest::newRow("immutable")
            << QJsonObject{{u"immutable"_s, true}} << u"immutable"_s << nothing;
        QTest::newRow("account token")
            << QJsonObject{{u"type"_s, u"kubernetes.io/service-account-token"_s}}
            << u"service account"_s << nothing;
    }

    void toolsThatManageSecretAreReported()
    {
        QFETCH(QJsonObject, more);
        QFETCH(QString, whyReadOnly);
        QFETCH(QString, remark);
        m_cluster->put(m_app.secretRef, {{u"K"_s, "old"}});
        // The second call changes no key, so the managers stay as they are here.
        m_cluster->put(m_app.secretRef, {{u"K"_s, "old"}}, more);
        const StoredSecret secret = stored(m_app);
        QVERIFY2(secret.whyReadOnly.contains(whyReadOnly), qPrintable(secret.whyReadOnly));
        QVERIFY2(secret.remark.contains(remark), qPrintable(secret.remark));
        QCOMPARE(secret.whyReadOnly.isEmpty(), whyReadOnly.isEmpty());
        QCOMPARE(secret.remark.isEmpty(), remark.isEmpty());
    }

    /// The agent's first change takes the key from the client that applies it.
    void serverSideApplyManagerIsStillReportedAfterPatch()
    {
        m_cluster->put(m_app.secretRef, {{u"K"_s, "old"}, {u"other"_s, "1"}});
        m_cluster->put(m_app.secretRef, {{u"K"_s, "old"}, {u"other"_s, "1"}},
                       managedBy(u"Apply"_s, {{u"kubectl"_s, u"K"_s}, {u"kubectl"_s, u"other"_s}}));
        QCOMPARE(write(m_app, stored(m_app), R"({"K":"bmV3","other":"MQ=="})"), std::nullopt);
        const StoredSecret again = stored(m_app);
        QVERIFY2(again.remark.contains(u"“kubectl”"_s), qPrintable(again.remark));
    }

    void oversizedSecretsAndInvalidNamesAreRejected()
    {
        const QByteArray most = QByteArray(1024 * 1024, 'x').toBase64();
        const QByteArray whole = "{\"K\":\"" + most + "\"}";
        const QByteArray tooMuch = "{\"K\":\"" + most + "\",\"L\":\"eA==\"}";
        m_cluster->put(m_app.secretRef, {{u"K"_s, ""}});
        const StoredSecret before = stored(m_app);
        const auto refused =
            m_provider->write(m_app, before, SecretBytes::copyOf(tooMuch.toStdString()), {});
        QVERIFY(!refused && refused.error().code == ErrorCode::InvalidValue);
        QVERIFY2(!refused.error().message.contains(u"577"_s), "the requester reads this");
        QCOMPARE(write(m_app, before, R"({"K":"","a b":"eA=="})"), ErrorCode::InvalidValue);
        QCOMPARE(write(m_app, before, whole), std::nullopt);
        for (const char *ref : {"db", "shop/db/x", "Shop/db", "shop/../db", "shop/d b", "/db"})
            QCOMPARE(m_provider->read({.secretRef = QString::fromLatin1(ref)}, {}).error().code,
                     ErrorCode::InvalidValue);
        QCOMPARE(
            m_provider->read({.secretRef = u"a/b"_s, .config = {{u"x"_s, 1}}}, {}).error().code,
            ErrorCode::InvalidValue);
    }

    void apiErrorsMapToCodeAndMessage_data()
    {
        QTest::addColumn<int>("status");
        QTest::addColumn<QString>("message");
        QTest::addColumn<ErrorCode>("code");
        QTest::addColumn<QString>("words");
        QTest::newRow("denied") << 403 << u"forbidden"_s << ErrorCode::Forbidden << u"Role"_s;
        QTest::newRow("unknown certificate") << 403 << u"User \"system:anonymous\" cannot get"_s
                                             << ErrorCode::StoreDown << u"client-certificate"_s;
        QTest::newRow("quota") << 403 << u"exceeded quota: x"_s << ErrorCode::Forbidden
                               << u"quota"_s;
        QTest::newRow("webhook")
            << 403 << u"admission webhook \"check.kyverno.svc\" denied the request: s3cr3t"_s
            << ErrorCode::Forbidden << u"“check.kyverno.svc”"_s;
        QTest::newRow("policy")
            << 422
            << u"secrets \"db\" is forbidden: ValidatingAdmissionPolicy 'no-db' with binding 'all' "
               "denied request: s3cr3t"_s
            << ErrorCode::Forbidden << u"“no-db”"_s;
        QTest::newRow("etcd") << 500 << u"etcdserver: request is too large"_s
                              << ErrorCode::InvalidValue << u"1 MiB"_s;
        QTest::newRow("a silent webhook")
            << 500
            << u"Internal error occurred: failed calling webhook \"check.kyverno.svc\": failed to "
               "call webhook: Post \"https://kyverno.svc:443/\": connection refused"_s
            << ErrorCode::PlaceDown << u"“check.kyverno.svc”"_s;
        QTest::newRow("a server that is behind")
            << 504 << u"Too large resource version: 12, current: 10"_s << ErrorCode::Unavailable
            << u"504"_s;
        QTest::newRow("busy") << 429 << u"too many requests"_s << ErrorCode::Unavailable
                              << u"429"_s;
        QTest::newRow("away") << 503 << QString() << ErrorCode::Unavailable << u"503"_s;
        QTest::newRow("expired") << 401 << u"Unauthorized"_s << ErrorCode::StoreDown
                                 << u"kubeconfig"_s;
    }

    void apiErrorsMapToCodeAndMessage()
    {
        QFETCH(int, status);
        QFETCH(QString, message);
        QFETCH(ErrorCode, code);
        QFETCH(QString, words);
        m_cluster->intercept([&](const ScriptedRequest &) {
            return KubernetesFault{.status = status, .message = message};
        });
        const auto refused = m_provider->read(m_app, {});
        QVERIFY(!refused);
        QVERIFY2(refused.error().message.contains(words), qPrintable(refused.error().message));
        QVERIFY(!refused.error().message.contains("s3cr3t"_L1));
        QCOMPARE(refused.error().code, code);
        QCOMPARE(m_provider->probe({}).has_value(), code == ErrorCode::Forbidden);
    }

    /// A wrong address must not fail requests as if their Secrets were missing.
    void notFoundFromNonKubernetesEndpointIsStoreProblem()
    {
        KubernetesProvider provider(settings("/elsewhere"), m_random);
        const auto secret = provider.read(m_app, {});
        QVERIFY(!secret && agent::isStoreTrouble(secret.error()));
        QVERIFY(secret.error().message.contains("404"_L1));
    }

    void probeFailsOnTruncatedOrNonKubernetesResponse()
    {
        for (const KubernetesFault &fault :
             {KubernetesFault{.kind = KubernetesFault::Kind::Half},
              KubernetesFault{.status = 200, .message = u"Maintenance"_s}}) {
            m_cluster->intercept([fault](const ScriptedRequest &) { return fault; });
            const auto probed = m_provider->probe({});
            QVERIFY(!probed);
            QCOMPARE(probed.error().code, ErrorCode::Unavailable);
        }
    }

    void listingRespectsScopeAndIncludesMetadata()
    {
        for (const char *name : {"hr/a", "shop/a", "shop/b", "shop/c", "shop/d"})
            m_cluster->put(QString::fromLatin1(name), {{u"K"_s, "v"}},
                           metadataWith(u"labels"_s, u"team"_s, u"shop"_s));
        m_cluster->put(u"shop/release"_s, {}, {{u"type"_s, u"helm.sh/release.v1"_s}});
        const auto namesOf = [&](const agent::ListTarget &target) {
            QStringList names;
            const auto listed = m_provider->list(target, {});
            for (const agent::ListedSecret &secret : *listed)
                names.append(secret.secretRef);
            return names;
        };
        const QStringList shop{u"shop/a"_s, u"shop/b"_s, u"shop/c"_s, u"shop/d"_s};
        QCOMPARE(namesOf({}), QStringList{u"hr/a"_s} + shop);
        QCOMPARE(namesOf({.scope = u"shop/"_s}), shop);
        QCOMPARE(namesOf({.scope = u"h"_s}), QStringList{u"hr/a"_s});
        const auto listed = m_provider->list({.scope = u"hr/"_s}, {});
        QCOMPARE(listed->front().labels, (QJsonObject{{u"team"_s, u"shop"_s}}));
        QVERIFY(listed->front().updatedAt > listed->front().createdAt);
    }

    /// `kubectl apply` keeps the whole Secret in an annotation, which is part of the metadata. Each
    /// Secret can have 256 KiB of them, and the agent accepts answers of 16 MiB.
    void listPageSizeLeavesRoomForLargeAnnotations()
    {
        constexpr int secrets = 70;
        constexpr int maxInPage = 16 * 1024 / 256;
        for (int at = 0; at < secrets; ++at)
            m_cluster->put(u"shop/s%1"_s.arg(at), {});
        const auto listed = m_provider->list({.scope = u"shop/"_s}, {});
        QVERIFY(listed);
        QCOMPARE(listed->size(), static_cast<std::size_t>(secrets));
        const auto requests = m_cluster->requests();
        QCOMPARE(requests.size(), 2U);
        const QUrlQuery query(QUrl(QString::fromLatin1(requests.front().target)));
        const int limit = query.queryItemValue(u"limit"_s).toInt();
        QVERIFY(limit > 0 && limit < maxInPage);
    }

    void listingRecoversFromExpiredContinueToken()
    {
        for (int at = 0; at < 60; ++at)
            m_cluster->put(u"shop/s%1"_s.arg(at), {});
        m_cluster->intercept([](const ScriptedRequest &request) {
            return request.target.contains("continue=50")
                       ? std::optional(KubernetesFault{.status = 410})
                       : std::nullopt;
        });
        const auto listed = m_provider->list({.scope = u"shop/"_s}, {});
        QVERIFY(listed);
        QCOMPARE(listed->size(), 60U);
    }

    void invalidScopeIsRejectedWithoutApiCall()
    {
        for (const char *scope : {"../", "shop?x=/", "/", "Shop/a"})
            QCOMPARE(m_provider->list({.scope = QString::fromLatin1(scope)}, {}).error().code,
                     ErrorCode::InvalidValue);
        QVERIFY(m_cluster->requests().empty());
    }

    void deniedNamespacesAreLeftOut()
    {
        m_cluster->put(u"shop/a"_s, {});
        m_cluster->deny(u"hr"_s);
        m_cluster->deny({});
        agent::KubernetesSettings both = settings();
        both.namespaces = QStringList{u"hr"_s, u"shop"_s};
        KubernetesProvider provider(both, m_random);
        QStringList leftOut;
        const auto listed = provider.list(
            {.leaveOut = [&](const QString &ref, const QString &) { leftOut.append(ref); }}, {});
        QVERIFY(listed);
        QCOMPARE(listed->size(), 1U);
        QCOMPARE(leftOut, QStringList{u"hr/"_s});
        const auto denied = m_provider->list({}, {});
        QCOMPARE(denied.error().code, ErrorCode::Forbidden);
        QVERIFY(denied.error().message.contains("SB_KUBERNETES_NAMESPACES"_L1));
    }
};

QTEST_GUILESS_MAIN(TestKubernetesProvider)
#include "tst_kubernetes_provider.moc"
