#include "console/audit/audit_event_text.h"

#include "console/requests/request_words.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/workflow_text.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QHash>
#include <QJsonArray>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AuditEvent;

namespace {

/// Returns the word for a type of object: `role`, or `mapping` for `gitops_app_mapping`.
QString wordOfObject(const QString &type)
{
    static const QHash<QString, QString> words{{u"argocd_endpoint"_s, tr("ArgoCD server")},
                                               {u"auth"_s, tr("sign-in")},
                                               {u"gitops_app_mapping"_s, tr("mapping")},
                                               {u"group_role"_s, tr("group")},
                                               {u"kms"_s, tr("key")},
                                               {u"token"_s, tr("API token")},
                                               {u"user_role"_s, tr("role")},
                                               {u"wrap"_s, tr("value")}};
    return words.value(type, QString(type).replace(u'_', u' '));
}

/// Returns the label of a member of the metadata.
QString labelOf(const QString &member)
{
    static const QHash<QString, QString> labels{
        {u"allow_self_approval"_s, tr("Approvers can approve their own requests")},
        {u"app_count"_s, tr("Applications")},
        {u"argocd_endpoint_id"_s, tr("ArgoCD server")},
        {u"attempts_before"_s, tr("Earlier attempts")},
        {u"base_url"_s, tr("Address")},
        {u"because"_s, tr("Reason")},
        {u"cause"_s, tr("Reason")},
        {u"cluster_name"_s, wordOfBound(u"cluster_name"_s)},
        {u"email"_s, tr("E-mail")},
        {u"email_length"_s, tr("Length of the e-mail address")},
        {u"error_kind"_s, tr("Reason")},
        {u"external_id"_s, tr("External ID")},
        {u"access_seconds"_s, tr("Access for")},
        {u"max_access_seconds"_s, tr("Longest access")},
        {u"fresh_login_seconds"_s, tr("Maximum age of the sign-in")},
        {u"grace_seconds"_s, tr("Old secret valid for")},
        {u"is_default"_s, tr("Default")},
        {u"job_type"_s, tr("Action")},
        {u"justification_hint"_s, tr("Hint for requesters")},
        {u"justification_pattern"_s, tr("Ticket pattern")},
        {u"key_count"_s, tr("Keys")},
        {u"key_name"_s, tr("Key")},
        {u"kms_key_id"_s, tr("Encryption key ID")},
        {u"kv_mount"_s, wordOfBound(u"kv_mount"_s)},
        {u"locked"_s, tr("Blocked")},
        {u"min_approvers"_s, tr("Approvals needed")},
        {u"notification_channels"_s, tr("Notify")},
        {u"provider_type"_s, tr("Provider")},
        {u"public_key_sha"_s, tr("Fingerprint of the public key")},
        {u"request_ttl_seconds"_s, tr("Requests expire after")},
        {u"request_type"_s, tr("Action")},
        {u"require_justification"_s, tr("Reason required")},
        {u"reveal_ttl_seconds"_s, tr("Reveal within")},
        {u"scim_can_enable"_s, tr("SCIM can enable the user")},
        {u"seconds"_s, tr("Blocked for")},
        {u"secret_ref"_s, tr("Secret")},
        {u"secret_ref_prefix"_s, wordOfBound(u"secret_ref_prefix"_s)},
        {u"selector"_s, tr("Applies to")},
        {u"shredded_wraps"_s, tr("Deleted values")},
        {u"target"_s, tr("Status")},
        {u"target_provider_type"_s, tr("Provider")},
        {u"target_secret_ref"_s, tr("Secret")},
        {u"token_name"_s, tr("API token")},
        {u"ttl_seconds"_s, tr("Deleted after")},
        {u"wrap_ttl_approved_seconds"_s, tr("Approval valid for")},
        {u"wrap_ttl_claimed_seconds"_s, tr("Agent has at least")},
        {u"wrap_ttl_created_seconds"_s, tr("Delete values after")},
        {u"wraps"_s, tr("Values")}};
    if (const auto known = labels.constFind(member); known != labels.constEnd())
        return *known;
    QString label = member;
    for (const QString &ending : {u"_id"_s, u"_seconds"_s, u"_at"_s}) {
        if (label.endsWith(ending))
            label.chop(ending.size());
    }
    label.replace(u'_', u' ');
    if (!label.isEmpty())
        label.front() = label.front().toUpper();
    return label;
}

/// Returns nothing if there is no name for the ID.
QString knownName(const QString &id, const NameOf &nameOf)
{
    const auto uuid = core::uuidFromText(id);
    if (!uuid || uuid->isNull() || !nameOf)
        return {};
    const QString name = nameOf(*uuid);
    return name == core::toText(*uuid) ? QString() : name;
}

/// Returns the name for an ID, or its first digits. Returns any other text as it is.
QString nameIn(const QString &text, const NameOf &nameOf)
{
    const QString name = knownName(text, nameOf);
    if (!name.isEmpty())
        return name;
    return core::uuidFromText(text) ? text.left(8) : text;
}

QString wordIn(const QString &member, const QString &text, const NameOf &nameOf)
{
    if (member == "target"_L1)
        return wordOfRequestStatus(StatusWord::fromText(text));
    if (member == "error_kind"_L1)
        return QString(text).replace(u'_', u' ');
    if (member.endsWith("type"_L1) && text == "patch"_L1)
        return tr("change");
    if (member.endsWith("_at"_L1)) {
        const auto time = core::timestampFromText(text);
        return time ? exactText(*time) : text;
    }
    return nameIn(text, nameOf);
}

QString valueText(const QString &member, const QJsonValue &value, const NameOf &nameOf)
{
    QStringList parts;
    switch (value.type()) {
    case QJsonValue::String:
        return wordIn(member, value.toString(), nameOf);
    case QJsonValue::Bool:
        return value.toBool() ? tr("yes") : tr("no");
    case QJsonValue::Double:
        if (!member.endsWith("seconds"_L1))
            return QString::number(value.toInteger());
        return value.toInteger() > 0 ? durationText(value.toInteger()) : tr("none");
    case QJsonValue::Array:
        for (const QJsonValue &each : value.toArray())
            parts.append(valueText(member, each, nameOf));
        break;
    case QJsonValue::Object: {
        const QJsonObject object = value.toObject();
        for (auto each = object.begin(); each != object.end(); ++each)
            parts.append(
                u"%1: %2"_s.arg(labelOf(each.key()), valueText(each.key(), each.value(), nameOf)));
        break;
    }
    default:
        break;
    }
    return parts.join(u", "_s);
}

/// Adds what an edit has changed, e.g. `Priority` and `100 → 200`.
void addChanges(const AuditEvent &event, const NameOf &nameOf, std::vector<AuditFact> &facts)
{
    const QJsonObject before = event.metadata.value("before"_L1).toObject();
    const QJsonObject after = event.metadata.value("after"_L1).toObject();
    QStringList members = before.keys() + after.keys();
    members.sort();
    members.removeDuplicates();
    for (const QString &member : members) {
        const QString now = valueText(member, after.value(member), nameOf);
        const QString then = valueText(member, before.value(member), nameOf);
        const auto orNone = [](const QString &text) { return text.isEmpty() ? tr("none") : text; };
        const QString text = event.action.endsWith(".create"_L1) ? now
                             : event.action.endsWith(".delete"_L1)
                                 ? then
                                 : u"%1 → %2"_s.arg(orNone(then), orNone(now));
        if (!text.isEmpty())
            facts.emplace_back(labelOf(member), text);
    }
}

} // namespace

QString ownNameOf(const AuditEvent &event)
{
    const QString type = event.resource.section(u':', 0, 0);
    const QString member = type == "user"_L1                 ? u"email"_s
                           : type == "request"_L1            ? u"target_secret_ref"_s
                           : type == "secret"_L1             ? u"secret_ref"_s
                           : type == "wrap"_L1               ? u"key_name"_s
                           : type == "gitops_app_mapping"_L1 ? u"application_name"_s
                           : type == "group_role"_L1         ? u"group_name"_s
                                                             : u"name"_s;
    return event.metadata.value(member).toString();
}

QString auditObjectName(const AuditEvent &event, const NameOf &nameOf)
{
    const QString type = event.resource.section(u':', 0, 0);
    const QString id = event.resource.section(u':', 1);
    if (type == "user_role"_L1 && event.metadata.contains("user_id"_L1))
        return tr("%1 of %2")
            .arg(event.metadata.value("role"_L1).toString(),
                 nameIn(event.metadata.value("user_id"_L1).toString(), nameOf));
    const QString known = knownName(id, nameOf);
    const QString name = known.isEmpty() ? ownNameOf(event) : known;
    if (type != "wrap"_L1 && type != "job"_L1)
        return name;
    // The secret tells more than the ID of a job.
    const QString secret = knownName(core::toText(event.correlationId), nameOf);
    return name.isEmpty() || secret.isEmpty() ? name + secret : tr("%1 of %2").arg(name, secret);
}

QString auditObjectText(const AuditEvent &event, const NameOf &nameOf)
{
    const qsizetype colon = event.resource.indexOf(u':');
    if (colon < 0)
        return event.resource;
    const QString type = event.resource.left(colon);
    const QString word = wordOfObject(type);
    if (type == "auth"_L1)
        return word;
    const QString name = auditObjectName(event, nameOf);
    return word + u' ' + (name.isEmpty() ? nameIn(event.resource.mid(colon + 1), nameOf) : name);
}

std::vector<AuditFact> auditFacts(const AuditEvent &event, const NameOf &nameOf)
{
    const QJsonObject &data = event.metadata;
    std::vector<AuditFact> facts;
    // These are told together.
    QStringList told{u"before"_s, u"after"_s, u"approves"_s, u"required"_s, u"became_approved"_s};
    if (data.contains("required"_L1))
        facts.emplace_back(tr("Approvals"), tr("%1 of %2")
                                                .arg(data.value("approves"_L1).toInt())
                                                .arg(data.value("required"_L1).toInt()));
    if (data.value("became_approved"_L1).toBool())
        facts.emplace_back(tr("Status"), tr("approved"));
    // The code of an error, and the ID of a token, whose text and name follow.
    if (data.contains("reason"_L1))
        told.append(u"error"_s);
    if (data.contains("token_name"_L1))
        told.append(u"token_id"_s);
    if (data.contains("role"_L1))
        told.append(u"role_id"_s);
    // The account says more than the length of its address.
    if (data.contains("user_id"_L1))
        told.append(u"email_length"_s);
    for (auto member = data.begin(); member != data.end(); ++member) {
        const QString text = valueText(member.key(), member.value(), nameOf);
        if (!told.contains(member.key()) && !text.isEmpty())
            facts.emplace_back(labelOf(member.key()), text);
    }
    addChanges(event, nameOf, facts);
    return facts;
}

} // namespace sb::console
