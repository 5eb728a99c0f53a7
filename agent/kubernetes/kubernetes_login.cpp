#include "agent/kubernetes/kubernetes_login.h"

#include "agent/providers/login_program.h"
#include "agent/providers/provider.h"
#include "shared/codec/json_reader.h"

#include <QJsonDocument>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::Result;
using core::SecretBytes;

namespace {

/// Credentials are renewed this long before they expire.
constexpr qint64 renewSeconds = 60;

} // namespace

Result<KubernetesLogin::Pass> KubernetesLogin::run(const CredentialPlugin &plugin,
                                                   const std::stop_token &stop)
{
    const auto failed = [&](const QString &why) {
        return storeTrouble(
            u"The kubeconfig's exec plugin %1 did not return credentials: %2."_s.arg(plugin.program,
                                                                                     why));
    };
    QProcessEnvironment environment = plugin.environment;
    environment.insert(
        u"KUBERNETES_EXEC_INFO"_s,
        QString::fromUtf8(QJsonDocument(plugin.info).toJson(QJsonDocument::Compact)));
    const auto output = outputOfLoginProgram(plugin.program, plugin.arguments, environment, stop);
    if (!output)
        return failed(output.error().message);
    const auto document = codec::JsonDocument::parseObject(viewOf(*output));
    const auto status = document ? document->root().member(u"status") : std::nullopt;
    if (!status || !status->isObject())
        return failed(u"its output is not an ExecCredential"_s);
    codec::ObjectReader reader(*status, codec::Strictness::Lenient);
    Pass pass{.token = reader.secret(u"token").value_or(SecretBytes()),
              .expiresAt = QDateTime::fromString(
                  reader.text(u"expirationTimestamp").value_or(QString()), Qt::ISODate)};
    const auto certificates = reader.secret(u"clientCertificateData");
    const auto key = reader.secret(u"clientKeyData");
    if (certificates && key) {
        if (auto pair = clientCertificateFrom(*certificates, *key))
            pass.certificate = std::move(*pair);
    }
    if (pass.token.isEmpty() && pass.certificate.key.isNull())
        return failed(u"its output contains neither a token nor a certificate"_s);
    return pass;
}

Result<KubernetesAccess> KubernetesLogin::get(const std::stop_token &stop)
{
    auto access = accessFrom(m_settings);
    if (!access || !access->plugin)
        return access;
    // Make other callers wait, so that the plugin only runs once.
    const std::lock_guard lock(m_mutex);
    const QDateTime soon = QDateTime::currentDateTimeUtc().addSecs(renewSeconds);
    if (!m_pass || (m_pass->expiresAt.isValid() && m_pass->expiresAt < soon)) {
        auto pass = run(*access->plugin, stop);
        if (!pass)
            return failure(pass);
        m_pass = std::move(*pass);
    }
    access->token = m_pass->token.clone();
    access->certificates = m_pass->certificate.certificates;
    access->key = m_pass->certificate.key;
    return access;
}

void KubernetesLogin::forget()
{
    const std::lock_guard lock(m_mutex);
    m_pass.reset();
}

} // namespace sb::agent
