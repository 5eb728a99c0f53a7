#include "server/requests/plain/plain_change_rules.h"

#include "server/platform/common/sentence_text.h"
#include "server/requests/request_permissions.h"
#include "server/requests/values/value_check_rules.h"
#include "shared/api/change_text.h"
#include "shared/api/store_rules.h"
#include "shared/api/typed_value.h"
#include "shared/checks/plain_settings.h"
#include "shared/codec/json_fault.h"
#include "shared/core/quoted_list.h"
#include "shared/model/request_warning.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

const QString plainAudience =
    u"Anyone who can list this secret and request or approve access to it"_s;

bool removesKey(const api::AccessRequest &change, const QString &key)
{
    const QJsonValue restored = change.undone.value("earlier_keys"_L1);
    return restored.isArray() ? !restored.toArray().contains(key)
                              : change.removedKeys.contains(key);
}

/// Approvers are chosen for the place that the secret had at submission, so they don't get the
/// current values of a secret that has since moved to another environment.
bool maySeeValuesBefore(const Caller &caller, const AccessRequest &change,
                        const ScopeTarget &placeToday)
{
    const ScopeTarget placeThen = placeOf(change);
    return maySeeCurrentValues(caller, placeToday) ||
           (caller.id != change.requesterId && placeThen.projectId == placeToday.projectId &&
            placeThen.environment == placeToday.environment);
}

api::ComparedState stateBefore(const AccessRequest &change, const CurrentValues &current,
                               const QString &key)
{
    if (!change.areKeysKnown)
        return api::ComparedState::Unknown;
    // The key `value` would replace a JSON object, which can have hidden keys.
    if (api::isOfWholeSecret(change) && current.keys && !current.isOneValue)
        return api::ComparedState::Hidden;
    return current.stateOf(key);
}

/// Returns the type that the agent will write, as in Bundle::set().
api::ValueType typeAfter(const AccessRequest &change, const api::KeyChange &row)
{
    const api::ValueType before = row.before.value_or(api::PlainValue()).type;
    const api::ValueType apparent = row.after.value().type;
    const api::ValueType type =
        api::fromName<api::ValueType>(change.valueTypes.value(row.keyName).toString())
            .value_or(apparent == before ? apparent : api::ValueType::String);
    // An existing parameter stays encrypted or unencrypted.
    return row.before && api::isString(type) && api::isString(before) ? before : type;
}

QString textAfter(const AccessRequest &change, const api::KeyChange &row)
{
    if (row.after)
        return plainValueText(*row.after, row.before);
    if (removesKey(change, row.keyName))
        return u"removed"_s;
    return change.undoesId ? u"earlier value"_s : u"hidden"_s;
}

/// Completes a row whose values are filled in. `state` is unset if the caller may not know it.
void describeValues(api::KeyChange &row, const AccessRequest &change,
                    std::optional<api::ComparedState> state, bool isRecent)
{
    if (row.after)
        row.after->type = typeAfter(change, row);
    const QString after = textAfter(change, row);
    if (!state) {
        row.valueText = u"set to "_s + after;
        return;
    }
    const bool mayChangeFirst = change.warnings.contains("other_request_waits"_L1) &&
                                (row.before || *state == api::ComparedState::Missing);
    // An old value may since have been changed directly in the store.
    if (row.after && row.before == row.after && !mayChangeFirst && isRecent)
        row.isUnchanged = true;
    const QString before =
        row.before ? plainValueText(*row.before, row.after) : api::toName(*state);
    row.valueText =
        row.isUnchanged.has_value()
            ? QString(after + u" (unchanged)"_s)
            : u"%1%2 → %3"_s.arg(before, mayChangeFirst ? u" (may change)"_s : QString(), after);
}

QString summaryOfPlainRows(const PlainRows &rows)
{
    if (rows.keys.size() == 1 && rows.keys.front().keyName == api::keyOfPlainSecret) {
        if (rows.keys.front().isUnchanged.has_value())
            return u"The secret already has this value."_s;
        return rows.unknownKeys.isEmpty() ? QString() : u"Its current value is unknown."_s;
    }
    // Name every unchanged key, because clients show no row for them.
    QStringList unchanged;
    for (const api::KeyChange &row : rows.keys) {
        if (row.isUnchanged.has_value())
            unchanged.append(core::quoted(row.keyName));
    }
    QStringList sentences;
    if (!unchanged.isEmpty())
        sentences.append(u"Already up to date: %1."_s.arg(core::enumeration(unchanged)));
    if (!rows.unknownKeys.isEmpty())
        sentences.append((rows.unknownKeys.size() == 1 ? u"The current value of %1 is unknown."_s
                                                       : u"The current values of %1 are unknown."_s)
                             .arg(core::quotedList(rows.unknownKeys)));
    return withDoubledBraces(sentences.join(u' '));
}

} // namespace

QStringList listedKeysOf(const api::AccessRequest &change, const QStringList &listed,
                         bool isOneValue)
{
    if (change.deletesOrRestores())
        return listed;
    const bool isOfOneValue = isOneValue || api::isOfWholeSecret(change);
    QStringList keys = change.targetKeys;
    keys.removeIf([&](const QString &key) {
        return !checks::isListedKey(listed, key, change.effectiveRef, isOfOneValue);
    });
    return keys;
}

std::optional<api::PlainValue> plainCopyOf(const api::AccessRequest &change, const QString &key,
                                           const core::SecretBytes &value)
{
    if (!change.plainKeys.contains(key))
        return std::nullopt;
    auto copy = checks::plainValueOf(value.view(), api::ValueType::String);
    if (!copy)
        return std::nullopt;
    // A JSON object can contain hidden keys, even if it's malformed or has a byte order mark.
    if (key == api::keyOfPlainSecret &&
        codec::looksLikeJsonObject(QString(copy->text).remove(QChar::ByteOrderMark).toUtf8()))
        return std::nullopt;
    copy->type = api::apparentTypeOf(value);
    return copy;
}

QString exposureTextOf(const api::AccessRequest &change, const CurrentValues &current)
{
    QStringList keys = listedKeysOf(change, current.plainKeys, current.isOneValue);
    keys.removeIf([&](const QString &key) {
        return change.plainKeys.contains(key) || removesKey(change, key);
    });
    // The server can't tell which keys a restored secret or a whole new document has.
    const bool replacesPlainKeys =
        api::isOfWholeSecret(change) && !current.isOneValue &&
        std::ranges::any_of(current.keys.value_or(QStringList()),
                            [&](const QString &key) { return current.isListed(key); });
    if (change.restoresSecret ? !keys.isEmpty() : replacesPlainKeys)
        return model::warningText(exposureWarning.toString());
    if (keys.isEmpty())
        return {};
    return (keys.size() == 1 ? u"%1 is a plain key, but will get a value that has been hidden "
                               u"until now. %2 will see it without an approval."_s
                             : u"%1 are plain keys, but will get values that have been hidden "
                               u"until now. %2 will see them without an approval."_s)
        .arg(core::quotedList(keys), plainAudience);
}

QString plainKeysText(const QStringList &keys)
{
    if (keys.isEmpty())
        return {};
    if (keys == QStringList{api::keyOfPlainSecret.toString()})
        return u"This is a plain setting. %1 can see its value without an approval."_s.arg(
            plainAudience);
    return (keys.size() == 1 ? u"%1 is a plain key. %2 can see its value without an approval."_s
                             : u"%1 are plain keys. %2 can see their values without an approval."_s)
        .arg(core::quotedList(keys), plainAudience);
}

bool maySeePlainChanges(const Caller &caller, const AccessRequest &change, core::Timestamp now)
{
    // Rows would replace the text that explains an undo whose keys have no known state.
    if (change.plainKeys.isEmpty() || !change.isPending() || change.expiresAt <= now ||
        (change.undoesId && !change.keyChanges))
        return false;
    return caller.id == change.requesterId ? checkActsAsRequester(caller).has_value()
                                           : isIndependentApprover(caller, change);
}

PlainRows plainRowsOf(const Caller &caller, const AccessRequest &change,
                      const CurrentValues &current,
                      const QHash<QString, api::PlainValue> &newValues)
{
    const bool showsBefore = maySeeValuesBefore(caller, change, current.place);
    PlainRows rows;
    for (const QString &key : listedKeysOf(change, current.plainKeys, current.isOneValue)) {
        if (!change.plainKeys.contains(key))
            continue;
        const auto state =
            showsBefore ? std::optional(stateBefore(change, current, key)) : std::nullopt;
        api::KeyChange row{.keyName = key};
        if (state == api::ComparedState::Plain)
            row.before = current.valueOf(key);
        if (newValues.contains(key))
            row.after = newValues.value(key);
        if (state == api::ComparedState::Unknown)
            rows.unknownKeys.append(key);
        else if (!row.before && !row.after)
            continue;
        describeValues(row, change, state, current.isRecent);
        rows.keys.push_back(std::move(row));
    }
    rows.needsRefresh =
        !rows.unknownKeys.isEmpty() || (showsBefore && !rows.keys.empty() && !current.isRecent);
    rows.isRefreshing = rows.needsRefresh && current.isRefreshing;
    return rows;
}

bool lacksValuesToDecide(const AccessRequest &change)
{
    return (change.mayDecide || change.mayUseEmergency.value_or(false)) &&
           change.maySeeSecret.value_or(false) && change.plainRows.needsRefresh &&
           !change.plainRows.isRefreshing;
}

void showPlainRows(AccessRequest &change)
{
    const PlainRows &plain = change.plainRows;
    if (plain.keys.empty())
        return;
    api::KeyChanges &all = change.keyChanges ? *change.keyChanges : change.keyChanges.emplace();
    for (const QString &key : all.keys.empty() ? change.targetKeys : QStringList())
        all.keys.push_back(
            {.keyName = key,
             .state = removesKey(change, key) ? api::KeyState::Removed : api::KeyState::Set});
    for (api::KeyChange &row : all.keys) {
        const auto found = std::ranges::find(plain.keys, row.keyName, &api::KeyChange::keyName);
        if (found == plain.keys.end())
            continue;
        row.before = found->before;
        row.after = found->after;
        row.valueText = found->valueText;
        row.isUnchanged = found->isUnchanged;
    }
    all.isRefreshing |= plain.isRefreshing;
    all.summaryText = QString(all.summaryText + u' ' + summaryOfPlainRows(plain)).trimmed();
}

} // namespace sb::domain
