#include "server/audit/audit_facts.h"

#include "server/platform/common/sentence_text.h"
#include "shared/api/access_text.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QJsonArray>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QString withCapital(QString text)
{
    if (!text.isEmpty())
        text.front() = text.front().toUpper();
    return text;
}

/// Returns the display label for a metadata member.
QString labelOfMember(const QString &member)
{
    static const QHash<QString, QString> labels{
        {u"allow_self_approval"_s, u"Approvers can approve their own requests"_s},
        {u"app_count"_s, u"Applications"_s},
        {u"argocd_endpoint_id"_s, u"Argo CD server"_s},
        {u"attempts_before"_s, u"Earlier attempts"_s},
        {u"further_rows_omitted"_s, u"Further refusals in the same minute omitted"_s},
        {u"base_url"_s, u"Address"_s},
        {u"because"_s, u"Reason"_s},
        {u"cause"_s, u"Reason"_s},
        {u"cluster_name"_s, u"Store"_s},
        {u"effective_ref"_s, u"Path"_s},
        {u"email"_s, u"Email"_s},
        {u"email_length"_s, u"Email address length"_s},
        {u"external_id"_s, u"External ID"_s},
        {u"access_seconds"_s, u"Access duration"_s},
        {u"max_access_seconds"_s, u"Maximum access duration"_s},
        {u"fresh_login_seconds"_s, u"Maximum time since sign-in"_s},
        {u"grace_seconds"_s, u"Old secret valid for"_s},
        {u"is_default"_s, u"Default"_s},
        {u"justification_hint"_s, u"Hint for requesters"_s},
        {u"justification_pattern"_s, u"Ticket pattern"_s},
        {u"key_count"_s, u"Keys"_s},
        {u"key_name"_s, u"Key"_s},
        {u"kms_key_id"_s, u"Encryption key ID"_s},
        {u"kv_mount"_s, u"KV mount"_s},
        {u"locked"_s, u"Blocked"_s},
        {u"min_approvers"_s, u"Approvals needed"_s},
        {u"notification_channels"_s, u"Notify"_s},
        {u"provider_type"_s, u"Provider"_s},
        {u"public_key_sha"_s, u"Public key fingerprint"_s},
        {u"request_ttl_seconds"_s, u"Requests expire after"_s},
        {u"require_justification"_s, u"Reason required"_s},
        {u"reveal_ttl_seconds"_s, u"Reveal within"_s},
        {u"set_id"_s, u"Set ID"_s},
        {u"scim_can_enable"_s, u"SCIM can enable the user"_s},
        {u"seconds"_s, u"Blocked for"_s},
        {u"secret_ref"_s, u"Secret"_s},
        {u"secret_ref_prefix"_s, u"Path starts with"_s},
        {u"selector"_s, u"Applies to"_s},
        {u"shredded_wraps"_s, u"Deleted values"_s},
        {u"target_provider_type"_s, u"Provider"_s},
        {u"target_secret_ref"_s, u"Secret"_s},
        {u"token_name"_s, u"API token"_s},
        {u"ttl_seconds"_s, u"Deleted after"_s},
        {u"wrap_ttl_approved_seconds"_s, u"Approval valid for"_s},
        {u"wrap_ttl_claimed_seconds"_s, u"Minimum agent time"_s},
        {u"wrap_ttl_created_seconds"_s, u"Delete values after"_s},
        {u"targets"_s, u"Folders"_s},
        {u"weaken"_s, u"Weaker rules accepted"_s},
        {u"anyway"_s, u"Warnings accepted"_s},
        {u"wraps"_s, u"Values"_s}};
    if (const auto known = labels.constFind(member); known != labels.constEnd())
        return *known;
    QString label = member;
    for (const QString &ending : {u"_id"_s, u"_seconds"_s, u"_at"_s}) {
        if (label.endsWith(ending))
            label.chop(ending.size());
    }
    return withCapital(label.replace(u'_', u' '));
}

/// Returns whether the member contains the ID of one of our objects. Other members may contain
/// strings that merely look like one.
bool containsOwnId(const QString &member)
{
    static const QStringList foreign{u"client_id"_s,   u"external_id"_s, u"owner_team_id"_s,
                                     u"pipeline_id"_s, u"run_id"_s,      u"terraform_run_id"_s};
    static const QStringList withoutEnding{u"claimed_by"_s, u"id"_s, u"scope_agent"_s};
    if (foreign.contains(member) || member.endsWith("key_id"_L1))
        return false;
    return member.endsWith("_id"_L1) || member.endsWith("_ids"_L1) ||
           withoutEnding.contains(member);
}

QString wordsOfText(const QString &member, const QString &text, const NamedObjects &objects)
{
    if (const auto time = member.endsWith("_at"_L1) || member == "not_before"_L1
                              ? core::timestampFromText(text)
                              : std::nullopt)
        return timePlaceholder(*time);
    if (member.endsWith("type"_L1) && text == "patch"_L1)
        return u"change"_s;
    if (member == "permissions"_L1)
        return withDoubledBraces(model::abilityOf(text));
    const auto id = core::uuidFromText(text);
    if (!id || !containsOwnId(member))
        return withDoubledBraces(text);
    // Show a short ID for unknown objects, and for those that belong to a request. The latter are
    // named after their secret, which many requests share.
    const NamedObject object = objects.value(*id);
    if (object.kind.isEmpty() || !object.requestId.isNull())
        return text.left(8);
    return withDoubledBraces(core::personText(object.name, object.address));
}

QString wordsOfValue(const QString &member, const QJsonValue &value, const NamedObjects &objects)
{
    if (value.isString())
        return wordsOfText(member, value.toString(), objects);
    if (value.isBool())
        return value.toBool() ? u"yes"_s : u"no"_s;
    if (value.isDouble() && !member.endsWith("seconds"_L1))
        return QString::number(value.toInteger());
    if (value.isDouble())
        return value.toInteger() > 0 ? api::accessLengthText(value.toInteger()) : u"none"_s;
    QStringList parts;
    const QJsonArray list = value.toArray();
    for (const QJsonValue &element : list)
        parts.append(wordsOfValue(member, element, objects));
    const QJsonObject object = value.toObject();
    for (auto each = object.begin(); each != object.end(); ++each) {
        const QString text = wordsOfValue(each.key(), each.value(), objects);
        if (!text.isEmpty())
            parts.append(withDoubledBraces(labelOfMember(each.key())) + u": "_s + text);
    }
    return parts.join(!list.isEmpty() && list.first().isObject() ? u"; "_s : u", "_s);
}

/// Adds a fact for each field that an edit changed, such as `Priority` with `100 → 200`.
void addChangedFacts(api::AuditEvent &event, const NamedObjects &objects)
{
    const QJsonObject before = event.metadata.value("before"_L1).toObject();
    const QJsonObject after = event.metadata.value("after"_L1).toObject();
    const bool isEdit =
        !event.action.endsWith(".create"_L1) && !event.action.endsWith(".delete"_L1);
    QStringList members = before.keys() + after.keys();
    members.sort();
    members.removeDuplicates();
    for (const QString &member : members) {
        const QString then = wordsOfValue(member, before.value(member), objects);
        const QString now = wordsOfValue(member, after.value(member), objects);
        const auto orNone = [](const QString &text) { return text.isEmpty() ? u"none"_s : text; };
        if (isEdit)
            event.facts.push_back({labelOfMember(member), orNone(then) + u" → "_s + orNone(now)});
        else if (member != "name"_L1 && !(then + now).isEmpty())
            event.facts.push_back({labelOfMember(member), then + now});
    }
}

QString effectNote(const QJsonObject &effect)
{
    const qint64 secrets = effect.value("changed_secrets"_L1).toInteger();
    const qint64 grants = effect.value("widened_grants"_L1).toInteger();
    QStringList sentences;
    if (secrets > 0)
        sentences.append(u"The rule changed for %1."_s.arg(countText(secrets, u"secret"_s)));
    if (grants > 0)
        sentences.append(
            u"More secrets are now covered by %1."_s.arg(countText(grants, u"grant"_s)));
    return sentences.join(u' ');
}

/// Returns a note that explains why an attempt failed, or what effect a change had.
QString noteOfEvent(const api::AuditEvent &event, const NamedObjects &objects,
                    QStringList &usedMembers)
{
    const QJsonObject &data = event.metadata;
    const auto take = [&](const QString &member) {
        usedMembers.append(member);
        return wordsOfValue(member, data.value(member), objects);
    };
    if (event.status != api::AuditStatus::Success) {
        // Prefer `reason`. When it is present, `error` only contains a code.
        QString why = take(data.contains("reason"_L1) ? u"reason"_s : u"error"_s);
        const QString kind = take(u"error_kind"_s);
        usedMembers.append(u"error"_s);
        if (!why.contains(u' '))
            why = QString(why.isEmpty() ? kind : why).replace(u'_', u' ');
        return why.isEmpty() || why.endsWith(u'.') ? withCapital(why) : withCapital(why) + u'.';
    }
    if (event.action == "role.create"_L1 && !data.value("permissions"_L1).toArray().isEmpty())
        return withCapital(take(u"permissions"_s)) + u'.';
    if (event.action == "user_role.grant"_L1 || event.action == "group_role.create"_L1) {
        const QString scope = take(u"scope"_s);
        return scope.isEmpty() ? u"The role applies everywhere."_s : u"Only for %1."_s.arg(scope);
    }
    if (event.action == "protection.weaken"_L1 && data.value("is_mixed"_L1).toBool()) {
        usedMembers += {u"is_mixed"_s, u"summaries"_s, u"weaker_secrets"_s, u"has_more_folders"_s};
        QStringList sentences = data.value("summaries"_L1).toVariant().toStringList();
        if (data.value("has_more_folders"_L1).toBool())
            sentences.append(u"Only the first %1 folders are listed."_s.arg(sentences.size()));
        return withDoubledBraces(sentences.join(u' '));
    }
    return effectNote(data.value("effect"_L1).toObject());
}

} // namespace

void addFacts(api::AuditEvent &event, const NamedObjects &objects, QStringList usedMembers)
{
    const QJsonObject &data = event.metadata;
    event.note = noteOfEvent(event, objects, usedMembers);
    // These members are described elsewhere, or mean nothing to a reader.
    usedMembers += {u"approves"_s,        u"became_approved"_s, u"change"_s,       u"comment_id"_s,
                    u"deletes_secret"_s,  u"effect"_s,          u"email_length"_s, u"job_id"_s,
                    u"job_status"_s,      u"job_type"_s,        u"request_type"_s, u"required"_s,
                    u"restores_secret"_s, u"session_id"_s,      u"store_id"_s,     u"target"_s,
                    u"token_id"_s};
    for (const QString &option : {u"anyway"_s, u"fail_if_weaker"_s, u"weaken"_s}) {
        if (!data.value(option).toBool())
            usedMembers.append(option);
    }
    addChangedFacts(event, objects);
    if (data.value("required"_L1).toInt() > 0)
        event.facts.push_back({u"Approvals"_s, u"%1 of %2"_s.arg(data.value("approves"_L1).toInt())
                                                   .arg(data.value("required"_L1).toInt())});
    for (auto member = data.begin(); member != data.end(); ++member) {
        const QString key = member.key();
        // In an archive event, `before` is a date rather than an object's previous state.
        const bool isChange =
            (key == "before"_L1 || key == "after"_L1) && member.value().isObject();
        const QString text = wordsOfValue(key, member.value(), objects);
        if (!usedMembers.contains(key) && !isChange && !text.isEmpty())
            event.facts.push_back({labelOfMember(key), text});
    }
}

} // namespace sb::domain
