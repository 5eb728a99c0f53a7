#include "agent/azure/azure_vault.h"

#include "agent/azure/azure_login.h"
#include "agent/providers/json_parts.h"
#include "shared/codec/json_writer.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::agent {

using namespace Qt::StringLiterals;
using codec::JsonDocument;
using codec::JsonNode;
using core::ErrorCode;
using core::failure;
using core::Result;
using outbound::HttpsResponse;

namespace {

core::Failure azureInvalidResponse()
{
    return failure(ErrorCode::Unavailable, u"Azure returned an invalid response."_s);
}

/// Converts a 403 response. `codes` has the codes of the error and of its inner error.
core::Failure azureDenial(const QStringList &codes, const QString &right)
{
    if (codes.contains(u"ForbiddenByFirewall"_s) || codes.contains(u"ForbiddenByConnection"_s))
        return storeTrouble(u"The key vault's network rules are blocking this agent. Allow its "
                            u"address, or use a private endpoint."_s);
    if (codes.contains(u"ForbiddenByNsp"_s))
        return storeTrouble(u"The key vault's network security perimeter is blocking this agent. "
                            u"Add an inbound rule for it, or use a private endpoint."_s);
    if (codes.contains(u"SecretDisabled"_s))
        return failure(ErrorCode::PreconditionFailed, u"The version is disabled in Azure."_s);
    if (codes.contains(u"ForbiddenByGovernancePolicy"_s) ||
        codes.contains(u"RequestDisallowedByPolicy"_s))
        return failure(ErrorCode::InvalidValue,
                       u"An Azure policy rejected the secret. If the policy requires an expiry "
                       u"date, set one on the secret in Azure. For new secrets, set "
                       u"SB_AZURE_NEW_SECRETS_VALID on the agent."_s);
    const QString code = codes.back().isEmpty() ? codes.front() : codes.back();
    if (!QStringList{u"AccessDenied"_s, u"ForbiddenByPolicy"_s, u"ForbiddenByRbac"_s}.contains(
            code))
        return failure(
            ErrorCode::Forbidden,
            u"Azure denied the agent's call to %1 this secret (code %2). Check the agent's "
            u"permissions and the key vault's network rules."_s.arg(right, code));
    return failure(ErrorCode::Forbidden,
                   u"The agent does not have permission to %1 this secret in Azure. Grant the "
                   u"permission in the key vault."_s.arg(right));
}

/// True if the error says that the vault is read-only. Only the wording reveals this, so we first
/// rule out other known causes, whose messages can contain names like `db-readonly`.
bool isVaultReadOnly(const QStringList &codes, const QString &message)
{
    static const QRegularExpression otherCause(
        u"\\A(AccessDenied|BadParameter|ForbiddenBy|ObjectIs|RequestDisallowed)"_s);
    static const QRegularExpression readOnly(u"read.?only"_s,
                                             QRegularExpression::CaseInsensitiveOption);
    return codes.filter(otherCause).isEmpty() &&
           readOnly.match(codes.join(u' ') + message).hasMatch();
}

/// Converts an error response. Never quotes its message, which may contain the secret's value.
core::Failure azureRefusal(const HttpsResponse &response, const QString &right)
{
    constexpr qsizetype longestCode = 100;
    const auto body = JsonDocument::parseObject(response.body);
    const auto error = body ? objectIn(body->root(), u"error") : std::nullopt;
    const QStringList codes{textIn(error, u"code").left(longestCode),
                            textIn(objectIn(error, u"innererror"), u"code").left(longestCode)};
    if (response.status == 429)
        return failure(
            core::Error{.code = ErrorCode::Unavailable,
                        .message = u"Azure rate limit exceeded."_s,
                        .retryAfterSeconds = response.header("retry-after").value_or("0").toInt()});
    if (mayBeDone(response.status))
        return failure(
            ErrorCode::Unavailable,
            u"Azure Key Vault returned a server error (status %1)."_s.arg(response.status));
    // A response without an error code isn't from a key vault, so even a 404 says nothing about the
    // secret. A 413 doesn't count as a store fault, because a proxy may reject just one large call.
    if (codes.front().isEmpty() && response.status != 413)
        return storeTrouble(
            u"The response from SB_AZURE_VAULT_URL does not appear to come from a key vault "
            u"(status %1). Check the URL and the network path."_s.arg(response.status));
    if (response.status == 401)
        return storeTrouble(u"The key vault rejected a newly issued token for this agent. Check "
                            u"that the key vault and the agent belong to the same tenant."_s);
    if (right != "get"_L1 && right != "list"_L1 &&
        isVaultReadOnly(codes, textIn(error, u"message")))
        return writeTrouble(u"The key vault is read-only, which can happen after a failover. Wait "
                            u"for Azure to make it writable again."_s);
    if (response.status == 403)
        return azureDenial(codes, right);
    if (codes.front() == "SecretNotFound"_L1)
        return failure(ErrorCode::NotFound, u"The secret does not exist."_s);
    if (response.status == 404)
        return storeTrouble(
            u"Azure could not find the key vault (%1). Check SB_AZURE_VAULT_URL."_s.arg(
                codes.front()));
    if (codes.contains(u"ObjectIsDeletedButRecoverable"_s))
        return failure(
            ErrorCode::InvalidValue,
            u"The secret has been deleted, but Azure still retains it. Undo the request that "
            u"deleted it, or run “az keyvault secret recover”. Then request the change again."_s);
    if (response.status == 409)
        return failure(ErrorCode::Unavailable,
                       u"Azure is still processing another operation on this secret."_s);
    return failure(
        ErrorCode::InvalidValue,
        u"Azure rejected the call (status %1 %2). Check the secret name and the new value."_s.arg(
            QString::number(response.status), codes.front()));
}

Result<JsonDocument> azureDocument(Result<HttpsResponse> response, const QString &right)
{
    if (!response)
        return failure(response);
    if (response->status != 200)
        return azureRefusal(*response, right);
    auto document = JsonDocument::parseObject(response->body);
    core::wipe(response->body);
    return document ? std::move(document) : azureInvalidResponse();
}

/// Parses a secret or version entry. Returns nullopt if it has no valid ID.
std::optional<AzureVersion> azureEntryFrom(const JsonNode &entry)
{
    static const QRegularExpression form(u"\\A/secrets/([A-Za-z0-9-]+)(?:/([A-Za-z0-9]+))?/?\\z"_s);
    const auto id = form.match(QUrl(textIn(entry, u"id")).path());
    if (!id.hasMatch())
        return std::nullopt;
    const auto attributes = objectIn(entry, u"attributes");
    const auto seconds = [&](QStringView name) -> qint64 {
        const auto time = attributes ? attributes->member(name) : std::nullopt;
        return time && time->isInteger() ? std::min<qint64>(time->toInteger(), lastSecond) : 0;
    };
    const auto tags = objectIn(entry, u"tags");
    const auto managed = entry.member(u"managed");
    const auto enabled = attributes ? attributes->member(u"enabled") : std::nullopt;
    return AzureVersion{.name = id.captured(1),
                        .version = id.captured(2),
                        .contentType = textIn(entry, u"contentType"),
                        .tags = tags ? tags->toQJson().toObject() : QJsonObject(),
                        .created = seconds(u"created"),
                        .expires = seconds(u"exp"),
                        .isManaged = managed && managed->isBool() && managed->toBool(),
                        .isEnabled = !enabled || !enabled->isBool() || enabled->toBool(),
                        .isRecoverable =
                            textIn(attributes, u"recoveryLevel").contains("Recoverable"_L1)};
}

Result<AzureVersion> azureVersionFrom(const Result<JsonDocument> &document)
{
    if (!document)
        return failure(document);
    auto version = azureEntryFrom(document->root());
    const auto value = document->root().member(u"value");
    if (!version || version->version.isEmpty() || !value || !value->isString())
        return azureInvalidResponse();
    version->value = value->toSecret();
    return std::move(*version);
}

WriteStep<void> azureOutcomeOf(CloudChannel::Change sent, const QString &right)
{
    if (const auto document = azureDocument(std::move(sent.response), right); !document)
        return writeFailure(document.error(), sent.mayBeDone);
    return {};
}

} // namespace

AzureVault::AzureVault(AzureSettings settings)
    : m_settings(std::move(settings)),
      m_channel({.name = u"Azure Key Vault"_s,
                 .caPem = m_settings.caPem,
                 .caSetting = u"SB_AZURE_CA_FILE"_s},
                [this](const std::stop_token &stop) { return logInAtAzure(m_settings, stop); })
{}

QUrl AzureVault::urlOf(const QString &path, const QString &moreQuery) const
{
    QUrl url = m_settings.vault;
    url.setPath(path);
    url.setQuery(u"api-version=7.4"_s + moreQuery);
    return url;
}

Result<AzureVersion> AzureVault::get(const QString &name, const QString &version,
                                     const std::stop_token &stop)
{
    const QString path = u"/secrets/"_s + name + (version.isEmpty() ? QString() : u'/' + version);
    return azureVersionFrom(azureDocument(m_channel.get(urlOf(path), stop), u"get"_s));
}

WriteStep<AzureVersion> AzureVault::put(const Target &target, const AzureVersion &draft,
                                        const std::stop_token &stop)
{
    codec::JsonWriter json;
    json.beginObject().field(u"tags", draft.tags).fieldIfPresent(u"contentType", draft.contentType);
    if (draft.expires > 0)
        json.key(u"attributes")
            .beginObject()
            .field(u"exp", std::int64_t{draft.expires})
            .endObject();
    json.key(u"value").utf8(viewOf(draft.value)).endObject();
    auto sent = m_channel.change(target, CloudChannel::Method::Put,
                                 urlOf(u"/secrets/"_s + draft.name), json.take(), stop);
    auto made = azureVersionFrom(azureDocument(std::move(sent.response), u"set"_s));
    if (!made)
        return writeFailure(made.error(), sent.mayBeDone);
    return std::move(*made);
}

Result<AzureVersion> AzureVault::getDeleted(const QString &name, const std::stop_token &stop)
{
    const auto document =
        azureDocument(m_channel.get(urlOf(u"/deletedsecrets/"_s + name), stop), u"get"_s);
    if (!document)
        return failure(document);
    auto version = azureEntryFrom(document->root());
    if (!version || version->version.isEmpty())
        return azureInvalidResponse();
    return std::move(*version);
}

WriteStep<void> AzureVault::remove(const Target &target, const std::stop_token &stop)
{
    const QUrl url = urlOf(u"/secrets/"_s + target.secretRef);
    return azureOutcomeOf(m_channel.change(target, CloudChannel::Method::Delete, url, {}, stop),
                          u"delete"_s);
}

WriteStep<void> AzureVault::recover(const Target &target, const std::stop_token &stop)
{
    const QUrl url = urlOf(u"/deletedsecrets/%1/recover"_s.arg(target.secretRef));
    return azureOutcomeOf(m_channel.change(target, CloudChannel::Method::Post, url, {}, stop),
                          u"recover"_s);
}

QUrl AzureVault::firstPage(const QString &name) const
{
    return urlOf(name.isEmpty() ? u"/secrets"_s : u"/secrets/%1/versions"_s.arg(name),
                 u"&maxresults=25"_s);
}

Result<AzureVault::Page> AzureVault::page(const QUrl &url, const std::stop_token &stop)
{
    const auto document = azureDocument(m_channel.get(url, stop), u"list"_s);
    if (!document)
        return failure(document);
    const auto entries = document->root().member(u"value");
    if (!entries || !entries->isArray())
        return azureInvalidResponse();
    Page page{.next = QUrl(textIn(document->root(), u"nextLink"))};
    for (const JsonNode &node : entries->elements()) {
        auto entry = azureEntryFrom(node);
        if (!entry)
            return azureInvalidResponse();
        page.entries.push_back(std::move(*entry));
    }
    // The next call sends our token to this link, so it must point to the same vault. Azure adds
    // the default port to its links.
    const QUrl &vault = m_settings.vault;
    if (!page.next.isEmpty() &&
        (page.next.scheme() != vault.scheme() || page.next.host() != vault.host() ||
         page.next.port(443) != vault.port(443)))
        return failure(
            ErrorCode::InvalidValue,
            u"The key vault returned a next-page link that does not match SB_AZURE_VAULT_URL."_s);
    return page;
}

} // namespace sb::agent
