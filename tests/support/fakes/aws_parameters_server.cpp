#include "tests/support/fakes/aws_parameters_server.h"

#include <algorithm>

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace sb::test {

namespace {

constexpr int keptParameterVersions = 100;
constexpr int maxParameterPage = 50;
const QString defaultParameterKey = u"alias/aws/ssm"_s;

ScriptedResponse ssmResponse(const QJsonObject &body, int status = 200)
{
    return {.status = status,
            .headers = {{"Content-Type", "application/x-amz-json-1.1"}},
            .body = QJsonDocument(body).toJson(QJsonDocument::Compact)};
}

ScriptedResponse ssmError(const QString &type, const QString &message = {}, int status = 400)
{
    return ssmResponse({{u"__type"_s, type}, {u"message"_s, message}}, status);
}

/// Like AWS, accepts surrounding spaces, an ARN, a selector, and a name without its slash.
QString parameterKeyOf(const QString &name)
{
    static const QRegularExpression arn(u"^arn:.*:parameter"_s);
    const QString path = name.trimmed().remove(arn).section(u':', 0, 0);
    return path.startsWith(u'/') ? path : QString(u'/' + path);
}

int oldestKeptIndex(const std::vector<QJsonObject> &versions)
{
    return std::max(0, static_cast<int>(versions.size()) - keptParameterVersions);
}

QJsonObject decryptedIfAsked(QJsonObject version, const QJsonObject &body)
{
    if (version.value(u"Type") == u"SecureString"_s && !body[u"WithDecryption"].toBool())
        version[u"Value"] = u"ciphertext"_s;
    return version;
}

} // namespace

AwsParametersServer::AwsParametersServer()
    : m_server(std::make_unique<ScriptedHttpServer>(
          [this](const ScriptedRequest &request) { return respond(request); }))
{}

std::map<QString, QString> AwsParametersServer::settings() const
{
    return {{u"SB_AWS_PARAMS_REGION"_s, u"eu-central-1"_s},
            {u"SB_AWS_PARAMS_ENDPOINT"_s, m_server->url().toString()},
            {u"AWS_ACCESS_KEY_ID"_s, AwsSecretsServer::accessKey()},
            {u"AWS_SECRET_ACCESS_KEY"_s, u"a secret"_s},
            {u"AWS_EC2_METADATA_DISABLED"_s, u"true"_s}};
}

void AwsParametersServer::put(const QString &name, const QByteArray &value,
                              const QJsonObject &members)
{
    const std::scoped_lock lock(m_mutex);
    Versions &all = m_parameters[parameterKeyOf(name)];
    QJsonObject version = all.empty() ? QJsonObject{{u"Name"_s, name},
                                                    {u"Type"_s, u"SecureString"_s},
                                                    {u"KeyId"_s, defaultParameterKey},
                                                    {u"Tier"_s, u"Standard"_s},
                                                    {u"DataType"_s, u"text"_s}}
                                      : all.back();
    version[u"Labels"] = QJsonArray();
    version[u"Value"] = QString::fromUtf8(value);
    version[u"Version"] = static_cast<int>(all.size()) + 1;
    version[u"LastModifiedDate"] = static_cast<double>(QDateTime::currentMSecsSinceEpoch()) / 1000;
    for (const QString &member : members.keys())
        version[member] = members[member];
    if (version.value(u"Type") != u"SecureString"_s)
        version.remove(u"KeyId");
    all.push_back(version);
}

void AwsParametersServer::remove(const QString &name)
{
    const std::scoped_lock lock(m_mutex);
    m_parameters.erase(parameterKeyOf(name));
}

std::vector<QJsonObject> AwsParametersServer::versions(const QString &name) const
{
    const std::scoped_lock lock(m_mutex);
    const auto found = m_parameters.find(parameterKeyOf(name));
    return found == m_parameters.end() ? Versions() : found->second;
}

QByteArray AwsParametersServer::content(const QString &name) const
{
    const Versions all = versions(name);
    return all.empty() ? QByteArray() : all.back()[u"Value"].toString().toUtf8();
}

void AwsParametersServer::lagReads(int reads)
{
    const std::scoped_lock lock(m_mutex);
    m_laggingReads = reads;
}

void AwsParametersServer::intercept(
    std::function<std::optional<AwsFault>(const QByteArray &operation)> fault)
{
    const std::scoped_lock lock(m_mutex);
    m_fault = std::move(fault);
}

std::vector<QJsonObject> AwsParametersServer::calls(const QByteArray &operation) const
{
    const std::scoped_lock lock(m_mutex);
    const auto found = m_calls.find(operation);
    return found == m_calls.end() ? std::vector<QJsonObject>() : found->second;
}

ScriptedResponse AwsParametersServer::respond(const ScriptedRequest &request)
{
    const std::scoped_lock lock(m_mutex);
    const QByteArray operation = request.header("x-amz-target").replace("AmazonSSM.", "");
    const QJsonObject body = QJsonDocument::fromJson(request.body).object();
    if (!request.header("authorization").contains("/eu-central-1/ssm/aws4_request"))
        return ssmError(u"InvalidSignatureException"_s);
    if (body[u"Name"] == u"/secret-broker/probe"_s)
        return get(body);
    m_calls[operation].push_back(body);
    // A copy, because the function may replace itself.
    const auto decide = m_fault;
    const std::optional<AwsFault> fault = decide ? decide(operation) : std::nullopt;
    if (fault && fault->kind == AwsFault::Kind::CutBefore)
        return {.cut = true};
    if (fault && fault->kind == AwsFault::Kind::Refused)
        return ssmError(QString::fromLatin1(fault->type), QString::fromUtf8(fault->message),
                        fault->status);
    ScriptedResponse done = operation == "GetParameter"          ? get(body)
                            : operation == "GetParameterHistory" ? history(body)
                            : operation == "DescribeParameters"  ? describe(body)
                            : operation == "PutParameter"        ? write(body)
                                                                 : ssmError(u"InvalidAction"_s);
    if (fault && fault->kind == AwsFault::Kind::CutAfter)
        return {.cut = true};
    if (fault && fault->kind == AwsFault::Kind::Half)
        done.body.truncate(done.body.size() / 2);
    return done;
}

ScriptedResponse AwsParametersServer::get(const QJsonObject &body)
{
    const QString name = body[u"Name"].toString();
    const Versions all = versions(name);
    if (all.empty())
        return ssmError(u"ParameterNotFound"_s);
    const int latest = static_cast<int>(all.size());
    int number = name.section(u':', -1).toInt();
    if (number == 0)
        number = m_laggingReads-- > 0 ? latest - 1 : latest;
    if (number <= oldestKeptIndex(all) || number > latest)
        return ssmError(u"ParameterVersionNotFound"_s);
    QJsonObject parameter = decryptedIfAsked(all[static_cast<std::size_t>(number - 1)], body);
    for (const char *member : {"KeyId", "Tier", "Description", "AllowedPattern", "Labels"})
        parameter.remove(QLatin1StringView(member));
    return ssmResponse({{u"Parameter"_s, parameter}});
}

ScriptedResponse AwsParametersServer::history(const QJsonObject &body) const
{
    const Versions all = versions(body[u"Name"].toString());
    if (all.empty())
        return ssmError(u"ParameterNotFound"_s);
    QJsonArray page;
    auto at = static_cast<std::size_t>(
        std::max(oldestKeptIndex(all), body[u"NextToken"].toString().toInt()));
    for (; at < all.size() && page.size() < maxParameterPage; ++at)
        page.append(decryptedIfAsked(all[at], body));
    QJsonObject response{{u"Parameters"_s, page}};
    if (at < all.size())
        response[u"NextToken"] = QString::number(at);
    return ssmResponse(response);
}

/// Filters after paging, as AWS does, so a page can be empty.
ScriptedResponse AwsParametersServer::describe(const QJsonObject &body) const
{
    const int size = body[u"MaxResults"].toInt(10);
    if (size > maxParameterPage)
        return ssmError(u"ValidationException"_s);
    const QString prefix = body[u"ParameterFilters"][0][u"Values"][0].toString();
    QJsonArray page;
    auto at = m_parameters.lower_bound(body[u"NextToken"].toString());
    for (int scanned = 0; at != m_parameters.end() && scanned < size; ++at, ++scanned) {
        QJsonObject latest = at->second.back();
        latest.remove(u"Value");
        if (latest.value(u"Name").toString().startsWith(prefix))
            page.append(latest);
    }
    QJsonObject response{{u"Parameters"_s, page}};
    if (at != m_parameters.end())
        response[u"NextToken"] = at->first;
    return ssmResponse(response);
}

ScriptedResponse AwsParametersServer::write(const QJsonObject &body)
{
    static const QRegularExpression braces(uR"((?s)\{\{.*\}\})"_s);
    const QString name = body[u"Name"].toString();
    const QString value = body[u"Value"].toString();
    const Versions all = versions(name);
    if (!all.empty() && !body[u"Overwrite"].toBool())
        return ssmError(u"ParameterAlreadyExists"_s);
    const QJsonObject old = all.empty() ? QJsonObject() : all.back();
    QJsonObject members{{u"Type"_s, body[u"Type"].toString(old[u"Type"].toString())},
                        {u"KeyId"_s, body[u"KeyId"].toString(defaultParameterKey)},
                        {u"Tier"_s, body[u"Tier"].toString(u"Advanced"_s)}};
    for (const QString &member : {u"Description"_s, u"AllowedPattern"_s, u"Policies"_s}) {
        if (body.contains(member))
            members[member] = body[member];
    }
    const bool isAdvanced = members.value(u"Tier") == u"Advanced"_s;
    if (members.value(u"Type").toString().isEmpty() || value.isEmpty() || value.contains(braces) ||
        value.toUtf8().size() > (isAdvanced ? 8192 : 4096) ||
        (old[u"Tier"] == u"Advanced"_s && !isAdvanced) || (!all.empty() && body.contains(u"Tags")))
        return ssmError(u"ValidationException"_s, u"Invalid value: "_s + value);
    if (!value.contains(QRegularExpression(old[u"AllowedPattern"].toString())))
        return ssmError(u"ParameterPatternMismatchException"_s, u"Invalid value: "_s + value);
    if (std::ssize(all) >= keptParameterVersions &&
        !all[static_cast<std::size_t>(oldestKeptIndex(all))][u"Labels"].toArray().isEmpty())
        return ssmError(u"ParameterMaxVersionLimitExceeded"_s);
    put(name, value.toUtf8(), members);
    return ssmResponse(
        {{u"Version"_s, static_cast<int>(all.size()) + 1}, {u"Tier"_s, members.value(u"Tier")}});
}

} // namespace sb::test
