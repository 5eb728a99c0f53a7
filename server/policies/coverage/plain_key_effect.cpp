#include "server/policies/coverage/plain_key_effect.h"

#include "server/policies/coverage/requirement_losses.h"
#include "shared/api/key_forms.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QRegularExpression>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QStringList keysListedAt(const PlaceRules &rules)
{
    return plainKeysUnder(rules.read.choice.workflow, rules.place.location);
}

/// Returns `“A” becomes` or `“A” and “B” become`.
QString keysBecomeText(QStringList keys)
{
    for (QString &key : keys)
        key = core::quoted(key);
    return core::enumeration(keys) + (keys.size() == 1 ? u" becomes"_s : u" become"_s);
}

bool looksLikeSecretName(QString key)
{
    static const QRegularExpression camelCaseHump(u"(?<=[a-z])(?=[A-Z])"_s);
    static const QRegularExpression secretName(
        u"PASS(WORD|WD|PHRASE)|SECRET|CREDENTIAL|(API|ACCESS|PRIVATE)_?KEY"
        // These are too short or too common to count in the middle of a word, as in MAX_TOKENS.
        u"|TOKEN(?![A-Z])|(?<![A-Z])(PASS|PWD|PW|SALT)(?![A-Z])|_KEY_?[0-9]*$"_s);
    return api::upperCaseForm(key.replace(camelCaseHump, u"_"_s)).contains(secretName);
}

/// Returns a warning if any of the keys is named like a secret. It's only a guess, so it doesn't
/// block the change.
QStringList secretNameLines(QStringList keys)
{
    keys.removeIf([](const QString &key) { return !looksLikeSecretName(key); });
    if (keys.isEmpty())
        return {};
    keys.sort();
    keys.removeDuplicates();
    for (QString &key : keys)
        key = core::quoted(key);
    return {
        (keys.size() == 1
             ? u"Warning: %1 looks like a secret. Only make it plain if it isn't sensitive."_s
             : u"Warning: %1 look like secrets. Only make them plain if they aren't sensitive."_s)
            .arg(core::enumeration(keys))};
}

} // namespace

PlainKeyShift plainKeyShiftOf(const PlaceRules &then, const PlaceRules &now, bool isSettled)
{
    const QStringList was = keysListedAt(then);
    const QStringList is = keysListedAt(now);
    // If reads were refused until now, nobody may have seen even the keys that were listed.
    const bool isOpened = !isSettled && then.read.refusal != RefusalReason::None &&
                          now.read.refusal == RefusalReason::None;
    return {.shown = isOpened ? is : addedPlainKeys(was, is), .hidden = addedPlainKeys(is, was)};
}

QString PlainKeySentences::Folders::text() const
{
    QStringList all = names;
    all.sort();
    all.removeDuplicates();
    if (hasUnlisted)
        all.append(u"folders that you may not list"_s);
    return core::enumeration(all);
}

void PlainKeySentences::notePlace(const PlaceRules &now)
{
    if (!keysListedAt(now).isEmpty())
        m_usedWorkflows.insert(now.read.choice.workflow->id);
}

void PlainKeySentences::addFolder(const api::SecretFolder &folder, const PlainKeyShift &shift)
{
    if (!shift.shown.isEmpty())
        m_shown[shift.shown].names.append(folder.storeId.isNull()
                                              ? folder.folder + u" (store not connected yet)"_s
                                              : folder.folder);
    if (!shift.hidden.isEmpty() && folder.secrets > 0)
        m_hidden[shift.hidden].names.append(folder.folder);
}

void PlainKeySentences::addUnlistedFolder(const QStringList &shown)
{
    if (!shown.isEmpty())
        m_shown[shown].hasUnlisted = true;
}

/// Returns the keys gained by each workflow that doesn't apply to any reads, by workflow name.
std::map<QString, QStringList> PlainKeySentences::idleKeys(const RuleSet &before,
                                                           const RuleSet &after) const
{
    std::map<QString, QStringList> idle;
    for (const api::Workflow &workflow : after.workflows) {
        if (workflow.plainKeys.isEmpty() || m_usedWorkflows.contains(workflow.id))
            continue;
        const auto was = std::ranges::find(before.workflows, workflow.id, &api::Workflow::id);
        const QStringList added = was == before.workflows.end()
                                      ? workflow.plainKeys
                                      : addedPlainKeys(was->plainKeys, workflow.plainKeys);
        if (!added.isEmpty())
            idle.emplace(workflow.name, added);
    }
    return idle;
}

QStringList PlainKeySentences::lines(const RuleSet &before, const RuleSet &after) const
{
    QStringList sentences;
    QStringList added;
    for (const auto &[keys, folders] : m_shown) {
        sentences.append(u"%1 plain in %2."_s.arg(keysBecomeText(keys), folders.text()));
        added += keys;
    }
    if (!m_shown.empty())
        sentences.append(u"Anyone who can list a secret there, and can request or approve it, will "
                         u"see its plain values without approval. This includes future secrets."_s);
    for (const auto &[keys, folders] : m_hidden)
        sentences.append(u"%1 hidden in %2."_s.arg(keysBecomeText(keys), folders.text()));
    if (!m_hidden.empty())
        sentences.append(
            u"People may have already seen these values, so replace any that are sensitive."_s);
    for (const auto &[workflow, keys] : idleKeys(before, after)) {
        sentences.append(u"The plain keys of the workflow %1 have no effect yet, because it "
                         u"doesn't apply to any reads."_s.arg(core::quoted(workflow)));
        added += keys;
    }
    return sentences + secretNameLines(added);
}

} // namespace sb::domain
