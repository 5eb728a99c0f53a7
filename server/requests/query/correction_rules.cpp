#include "server/requests/query/correction_rules.h"

#include "server/platform/common/sentence_text.h"
#include "shared/api/access_text.h"
#include "shared/api/store_rules.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Quotes a name. Unlike core::quoted, this never shortens it, because two names may differ only at
/// the end.
QString quotedInSentence(const QString &name)
{
    return u"“%1”"_s.arg(withDoubledBraces(name));
}

/// Adds a sentence if the setting changed. An empty string means that the request doesn't have the
/// setting.
void addSettingChange(QStringList &changes, const QString &label, const QString &before,
                      const QString &after)
{
    if (before == after)
        return;
    if (before.isEmpty())
        changes.append(u"%1 added: %2."_s.arg(label, after));
    else if (after.isEmpty())
        changes.append(u"%1 removed (was %2)."_s.arg(label, before));
    else
        changes.append(u"%1 changed from %2 to %3."_s.arg(label, before, after));
}

template <typename Matches>
void addMatchingKeys(QStringList &changes, const QString &label, const QStringList &keys,
                     const Matches &matches)
{
    QStringList names;
    for (const QString &key : keys) {
        if (matches(key))
            names.append(quotedInSentence(key));
    }
    if (!names.isEmpty())
        changes.append(label + u": "_s + names.join(u", "_s) + u'.');
}

QString requestKindText(const api::AccessRequest &request)
{
    if (!request.isPatch())
        return u"read"_s;
    if (request.deletesOrRestores())
        return request.deletesSecret ? u"delete"_s : u"restore"_s;
    return request.undoesId ? u"undo"_s : u"change"_s;
}

void addTargetChanges(QStringList &changes, const api::AccessRequest &before,
                      const api::AccessRequest &after)
{
    const auto environment = [](const api::AccessRequest &request) {
        const QString name = request.environment.value_or(QString());
        return name.isEmpty() ? name : quotedInSentence(name);
    };
    addSettingChange(changes, u"Request type"_s, requestKindText(before), requestKindText(after));
    if (before.undoesId && after.undoesId && before.undoesId != after.undoesId)
        changes.append(u"It now undoes a different change."_s);
    addSettingChange(changes, u"Secret"_s, quotedInSentence(before.shownName()),
                     quotedInSentence(after.shownName()));
    if (before.projectId != after.projectId)
        changes.append(u"Project changed."_s);
    addSettingChange(changes, u"Environment"_s, environment(before), environment(after));
}

void addKeyListChanges(QStringList &changes, const api::AccessRequest &before,
                       const api::AccessRequest &after)
{
    const auto coversAll = [](const api::AccessRequest &request) {
        return request.targetKeys.isEmpty() || api::isWholeValue(request.targetProviderConfig);
    };
    if (coversAll(after) && !coversAll(before)) {
        changes.append(u"It now covers the entire secret instead of individual keys."_s);
    } else if (coversAll(before) && !coversAll(after)) {
        changes.append(u"It now covers individual keys instead of the entire secret."_s);
    } else {
        addMatchingKeys(changes, u"Added to the request"_s, after.targetKeys,
                        [&](const QString &key) { return !before.targetKeys.contains(key); });
        addMatchingKeys(changes, u"Dropped from the request"_s, before.targetKeys,
                        [&](const QString &key) { return !after.targetKeys.contains(key); });
    }
}

const api::AskedValue *findAskedValue(const api::AccessRequest &request, const QString &key)
{
    const auto found = std::ranges::find(request.askedValues, key, &api::AskedValue::keyName);
    return found == request.askedValues.end() ? nullptr : &*found;
}

/// For keys that are in both requests, describes how the source of the value has changed. The
/// values themselves are never compared.
void addValueSourceChanges(QStringList &changes, const api::AccessRequest &before,
                           const api::AccessRequest &after,
                           const std::optional<QStringList> &keptKeys)
{
    QStringList keys = after.targetKeys;
    keys.removeIf([&](const QString &key) {
        return !before.targetKeys.contains(key) || (keptKeys && keptKeys->contains(key));
    });
    const auto add = [&](const QString &label, const auto &matches) {
        addMatchingKeys(changes, label, keys, matches);
    };
    add(u"Now removed instead of written"_s, [&](const QString &key) {
        return after.removedKeys.contains(key) && !before.removedKeys.contains(key);
    });
    add(u"Now written instead of removed"_s, [&](const QString &key) {
        return before.removedKeys.contains(key) && !after.removedKeys.contains(key);
    });
    add(u"Now randomly generated"_s, [&](const QString &key) {
        return after.generatedValues.contains(key) && !before.generatedValues.contains(key);
    });
    add(u"Generated with a different length or character set"_s, [&](const QString &key) {
        return after.generatedValues.contains(key) && before.generatedValues.contains(key) &&
               after.generatedValues[key] != before.generatedValues[key];
    });
    add(u"New value requested from someone else"_s, [&](const QString &key) {
        const api::AskedValue *asked = findAskedValue(after, key);
        const api::AskedValue *earlier = findAskedValue(before, key);
        return asked && (!earlier || earlier->userId != asked->userId ||
                         (earlier->enteredAt && earlier->enteredAt != asked->enteredAt));
    });
    add(keptKeys ? u"Value entered again"_s : u"Value may have been entered again"_s,
        [&](const QString &key) {
            return !after.removedKeys.contains(key) && !before.removedKeys.contains(key) &&
                   !after.generatedValues.contains(key) && !findAskedValue(after, key);
        });
}

} // namespace

QStringList correctionChanges(const api::AccessRequest &before, const api::AccessRequest &after,
                              const std::optional<QStringList> &keptKeys)
{
    const auto time = [](const std::optional<core::Timestamp> &at) {
        return at ? timePlaceholder(*at) : QString();
    };
    const auto duration = [](const std::optional<std::int64_t> &seconds) {
        return seconds ? api::accessLengthText(*seconds) : QString();
    };
    QStringList changes;
    addTargetChanges(changes, before, after);
    addKeyListChanges(changes, before, after);
    if (before.isPatch() && after.isPatch() && !before.undoesId && !after.undoesId)
        addValueSourceChanges(changes, before, after, keptKeys);
    // The reason may have been corrected because it contained a secret, so don't quote the old one.
    if (before.justification != after.justification)
        changes.append(u"Reason changed."_s);
    addSettingChange(changes, u"Scheduled time"_s, time(before.notBefore), time(after.notBefore));
    addSettingChange(changes, u"Due date"_s, time(before.dueAt), time(after.dueAt));
    addSettingChange(changes, u"Access duration"_s, duration(before.accessSeconds),
                     duration(after.accessSeconds));
    addSettingChange(changes, u"Required approvals"_s, QString::number(before.requiredApprovals),
                     QString::number(after.requiredApprovals));
    return changes;
}

} // namespace sb::domain
