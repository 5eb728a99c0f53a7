#include "agent/kubernetes/kubernetes_access.h"

#include "agent/providers/provider.h"
#include "shared/codec/plain_bytes.h"
#include "shared/codec/yaml_reader.h"
#include "shared/core/base64_text.h"
#include "shared/core/private_file.h"
#include "shared/core/wording.h"

#include <stdexcept>

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QJsonArray>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::Result;
using core::SecretBytes;

namespace {

constexpr qint64 largestFile = 1024 * 1024;

/// An error in the kubeconfig, for the operator.
class KubeconfigFault : public std::runtime_error
{
public:
    explicit KubeconfigFault(const QString &what) : std::runtime_error(what.toStdString()) {}
};

QString yamlText(const QJsonValue &node, const char *name)
{
    return node[QLatin1StringView(name)].toString();
}

bool yamlFlag(const QJsonValue &node, const char *name)
{
    return yamlText(node, name).toLower() == "true"_L1;
}

/// Returns the member `kind` of the entry with this name, such as `cluster` in `clusters`.
QJsonValue entryNamed(const QJsonValue &root, const char *list, const char *kind,
                      const QString &name)
{
    for (const QJsonValue entry : root[QLatin1StringView(list)].toArray()) {
        if (yamlText(entry, "name") == name && entry[QLatin1StringView(kind)].isObject())
            return entry[QLatin1StringView(kind)];
    }
    throw KubeconfigFault(u"it has no %1 %2"_s.arg(QString::fromLatin1(kind), core::quoted(name)));
}

SecretBytes fileContent(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        throw KubeconfigFault(path + u": "_s + file.errorString());
    QByteArray bytes = file.read(largestFile);
    SecretBytes content = codec::plainBytes(bytes);
    core::wipe(bytes);
    return content;
}

/// Reads a path and resolves it relative to the kubeconfig's directory.
QString pathIn(const QJsonValue &node, const char *name, const QDir &directory)
{
    const QString path = yamlText(node, name);
    return path.isEmpty() ? path : directory.absoluteFilePath(path);
}

/// Reads the base64 value of `NAME-data`, or else the file that `NAME` points to.
SecretBytes dataOrFile(const QJsonValue &node, const std::string &name, const QDir &directory)
{
    const QString encoded = yamlText(node, (name + "-data").c_str());
    if (!encoded.isEmpty()) {
        auto decoded = core::bytesFromBase64(encoded.toStdString());
        if (!decoded)
            throw KubeconfigFault(
                u"%1-data is not valid base64"_s.arg(QString::fromStdString(name)));
        return std::move(*decoded);
    }
    const QString path = pathIn(node, name.c_str(), directory);
    return path.isEmpty() ? SecretBytes() : fileContent(path);
}

SecretBytes trimmedToken(const SecretBytes &content)
{
    const std::string_view text = content.view();
    const std::size_t begin = std::min(text.find_first_not_of(" \t\r\n"), text.size());
    return SecretBytes::copyOf(text.substr(begin, text.find_last_not_of(" \t\r\n") + 1 - begin));
}

QList<QSslCertificate> certificatesIn(const SecretBytes &pem)
{
    return QSslCertificate::fromData(viewOf(pem).toByteArray(), QSsl::Pem);
}

void readCluster(const QJsonValue &cluster, const QDir &directory, KubernetesAccess &access)
{
    access.server = QUrl(yamlText(cluster, "server"), QUrl::StrictMode);
    const bool isHttp = access.server.scheme() == "https"_L1 || access.server.scheme() == "http"_L1;
    if (!access.server.isValid() || !isHttp || access.server.host().isEmpty())
        throw KubeconfigFault(u"the cluster's server must be an https URL"_s);
    if (yamlFlag(cluster, "insecure-skip-tls-verify"))
        throw KubeconfigFault(u"insecure-skip-tls-verify is not supported. Use "
                              "certificate-authority"_s);
    if (!yamlText(cluster, "proxy-url").isEmpty())
        throw KubeconfigFault(u"proxy-url is not supported. Use SB_OUTBOUND_PROXY"_s);
    access.tlsServerName = yamlText(cluster, "tls-server-name");
    const SecretBytes authorities = dataOrFile(cluster, "certificate-authority", directory);
    access.authorities = certificatesIn(authorities);
    if (!authorities.isEmpty() && access.authorities.isEmpty())
        throw KubeconfigFault(u"certificate-authority does not contain a PEM certificate"_s);
}

CredentialPlugin pluginFrom(const QJsonValue &exec, const QJsonValue &cluster,
                            const QDir &directory)
{
    CredentialPlugin plugin{.program = yamlText(exec, "command")};
    if (plugin.program.isEmpty())
        throw KubeconfigFault(u"exec has no command"_s);
    if (plugin.program.contains(u'/'))
        plugin.program = directory.absoluteFilePath(plugin.program);
    for (const QJsonValue argument : exec["args"_L1].toArray()) {
        if (!argument.isString() && !argument.isNull())
            throw KubeconfigFault(u"each item in exec args must be a string"_s);
        plugin.arguments.append(argument.toString(u"null"_s));
    }
    for (const QJsonValue variable : exec["env"_L1].toArray())
        plugin.environment.insert(yamlText(variable, "name"), yamlText(variable, "value"));
    QJsonObject spec{{u"interactive"_s, false}};
    if (yamlFlag(exec, "provideClusterInfo")) {
        const SecretBytes authorities = dataOrFile(cluster, "certificate-authority", directory);
        spec[u"cluster"_s] =
            QJsonObject{{u"server"_s, yamlText(cluster, "server")},
                        {u"tls-server-name"_s, yamlText(cluster, "tls-server-name")},
                        {u"certificate-authority-data"_s,
                         QString::fromLatin1(core::toBase64(viewOf(authorities)))}};
    }
    plugin.info = {{u"apiVersion"_s, yamlText(exec, "apiVersion")},
                   {u"kind"_s, u"ExecCredential"_s},
                   {u"spec"_s, spec}};
    return plugin;
}

void readUser(const QJsonValue &user, const QJsonValue &cluster, const QDir &directory,
              KubernetesAccess &access)
{
    // Reject impersonation settings. If we ignored them, the agent would act as a different
    // account, often with more permissions.
    for (const char *name : {"as", "as-uid", "as-groups", "as-user-extra"}) {
        if (!user[QLatin1StringView(name)].isUndefined())
            throw KubeconfigFault(
                u"“%1” is not supported. Use an account that has these permissions directly"_s.arg(
                    QString::fromLatin1(name)));
    }
    // Like kubectl, prefer tokenFile over token.
    if (const QString file = pathIn(user, "tokenFile", directory); !file.isEmpty())
        access.token = trimmedToken(fileContent(file));
    else
        access.token = SecretBytes::copyOf(yamlText(user, "token").toStdString());
    const SecretBytes certificates = dataOrFile(user, "client-certificate", directory);
    if (!certificates.isEmpty()) {
        auto pair = clientCertificateFrom(certificates, dataOrFile(user, "client-key", directory));
        if (!pair)
            throw KubeconfigFault(u"client-certificate and client-key must be in PEM format"_s);
        access.certificates = std::move(pair->certificates);
        access.key = std::move(pair->key);
    }
    if (user["exec"_L1].isObject())
        access.plugin = pluginFrom(user["exec"_L1], cluster, directory);
    if (access.token.isEmpty() && access.key.isNull() && !access.plugin)
        throw KubeconfigFault(u"the user has no token, client-certificate or exec"_s);
}

KubernetesAccess readKubeconfig(const KubernetesSettings &settings)
{
    const auto content = core::readPrivateFile(settings.config);
    if (!content)
        throw KubeconfigFault(content.error().message);
    const auto file = codec::readYaml(viewOf(*content), codec::YamlReading::Textual);
    if (!file)
        throw KubeconfigFault(file.error().message);
    const QJsonValue &root = file->value;
    if (!root.isObject())
        throw KubeconfigFault(u"it is not a kubeconfig"_s);
    const QString name =
        settings.context.isEmpty() ? yamlText(root, "current-context") : settings.context;
    if (name.isEmpty())
        throw KubeconfigFault(u"it has no current-context. Set SB_KUBERNETES_CONTEXT"_s);
    const QJsonValue context = entryNamed(root, "contexts", "context", name);
    const QJsonValue cluster =
        entryNamed(root, "clusters", "cluster", yamlText(context, "cluster"));
    const QDir directory = QFileInfo(settings.config).absoluteDir();
    KubernetesAccess access;
    readCluster(cluster, directory, access);
    readUser(entryNamed(root, "users", "user", yamlText(context, "user")), cluster, directory,
             access);
    return access;
}

KubernetesAccess accessOfPod(const KubernetesSettings &settings)
{
    const QDir account(settings.accountDirectory);
    KubernetesAccess access{.server = settings.server};
    access.token = trimmedToken(fileContent(account.filePath(u"token"_s)));
    access.authorities = certificatesIn(fileContent(account.filePath(u"ca.crt"_s)));
    if (access.token.isEmpty() || access.authorities.isEmpty())
        throw KubeconfigFault(u"%1 is missing a token or certificate"_s.arg(account.path()));
    return access;
}

} // namespace

std::optional<ClientCertificate> clientCertificateFrom(const SecretBytes &certificates,
                                                       const SecretBytes &key)
{
    ClientCertificate made{.certificates = certificatesIn(certificates)};
    QByteArray pem = viewOf(key).toByteArray();
    made.key = QSslKey(pem, QSsl::Rsa);
    if (made.key.isNull())
        made.key = QSslKey(pem, QSsl::Ec);
    core::wipe(pem);
    return made.certificates.isEmpty() || made.key.isNull() ? std::nullopt
                                                            : std::optional(std::move(made));
}

Result<KubernetesAccess> accessFrom(const KubernetesSettings &settings)
{
    try {
        return settings.isInCluster() ? accessOfPod(settings) : readKubeconfig(settings);
    } catch (const KubeconfigFault &fault) {
        QString what = QString::fromUtf8(fault.what());
        if (what.endsWith(u'.'))
            what.chop(1);
        return settings.isInCluster()
                   ? storeTrouble(u"This pod's service account cannot be used: %1. Check "
                                  u"automountServiceAccountToken."_s.arg(what))
                   : storeTrouble(
                         u"The kubeconfig %1 cannot be used: %2."_s.arg(settings.config, what));
    }
}

} // namespace sb::agent
