#include "cli/requests/copy/plain_copy.h"

#include "cli/locks/plain_question.h"
#include "cli/requests/submit/value_warnings.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/watch/comparison_wait.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/clock.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::ComparedState;
using api::ComparisonRow;

namespace {

bool areAllPlain(const CopySide &side, const QStringList &keys)
{
    return std::ranges::all_of(
        keys, [&](const QString &key) { return side.preview.plainKeys.contains(key); });
}

bool isPlainOnBothSides(const Copy &copy)
{
    return copy.source.preview.secretId && !copy.foundKeys.isEmpty() &&
           areAllPlain(copy.source, copy.foundKeys) &&
           areAllPlain(copy.destination, copy.newKeys());
}

/// A read waits for the source's approved changes, but a comparison doesn't. Without this, a script
/// that changes a setting and then copies it could copy the old value.
void awaitEarlierChanges(Session &session, const std::vector<Copy> &copies)
{
    const auto isDueForSource = [&](const api::AccessRequest &change) {
        return (!change.notBefore || *change.notBefore <= core::SystemClock().now()) &&
               std::ranges::any_of(copies, [&](const Copy &copy) {
                   return copy.source.preview.secretId == change.secretId;
               });
    };
    for (KeyPauses pauses(QDeadlineTimer(maxWaitForKeys * 3), copies.size());;) {
        const auto approved = session.orStop(
            session.tryCall(session.requests().list, {.status = u"approved"_s, .type = u"patch"_s},
                            {.limit = 1000}));
        const auto change = std::ranges::find_if(approved.items, isDueForSource);
        if (change == approved.items.end())
            return;
        if (!pauses.pause())
            stop(terminalSafe(u"Request %1 for %2 has been approved but not written yet. Copy the "
                              u"values once it has been written."_s.arg(
                                  shortIdOf(change->id), core::quoted(change->shownName()))),
                 exit_codes::conflict);
    }
}

/// Returns std::nullopt if the server doesn't compare these sides, as with a copy within a secret.
std::optional<api::Comparison> compareSides(Session &session, const std::vector<Copy> &copies,
                                            const api::ComparisonInput &sides)
{
    awaitEarlierChanges(session, copies);
    auto comparison = awaitComparison(session, sides);
    if (!comparison && !comparison.error().isForeign() &&
        (comparison.error().status == 422 || comparison.error().status == 404))
        return std::nullopt;
    return session.orStop(std::move(comparison));
}

api::ComparisonInput secretsOf(const Copy &copy)
{
    return {.left = core::toText(copy.source.preview.secretId.value()),
            .right = copy.destination.target.name};
}

/// Includes the store, so that the server can't resolve the folder differently than sbctl did.
QString fullNameOf(const Folder &folder)
{
    const QString name = api::writeSecretName(
        {.providerType = folder.providerType, .store = folder.store, .path = folder.typed.path});
    return folder.name.endsWith(u'*') ? QString(name + u'*') : name;
}

/// Returns the keys that a source has or may have.
QStringList sourceKeysIn(const api::Comparison &comparison, const QString &path)
{
    QStringList keys;
    for (const ComparisonRow &row : comparison.rows) {
        if (row.secretPath == path && row.left.state != ComparedState::Missing)
            keys.append(row.keyName);
    }
    return keys;
}

[[noreturn]] void stopAtUnknownValue(const api::Comparison &comparison, const QString &name)
{
    for (const QString &note : comparison.notes)
        printError(terminalSafe(note));
    stop(terminalSafe(u"Could not get the current value of %1, so nothing was copied. Try again "
                      u"later."_s.arg(core::quoted(name))),
         exit_codes::unavailable);
}

/// Returns std::nullopt if a value stays hidden. `path` is empty if two secrets were compared.
std::optional<SourceValues> sourceValuesIn(const api::Comparison &comparison, const QString &path,
                                           const Copy &copy)
{
    const QStringList present = sourceKeysIn(comparison, path);
    SourceValues values;
    for (const QString &key : copy.foundKeys) {
        const auto row = std::ranges::find_if(comparison.rows, [&](const ComparisonRow &each) {
            return each.secretPath == path && each.keyName == key;
        });
        const QString name = nameOfValue(copy.source.target, key);
        const bool hasRow = row != comparison.rows.end();
        if (hasRow ? row->left.state == ComparedState::Unknown : !comparison.isComplete)
            stopAtUnknownValue(comparison, name);
        // If the secret turns out to have keys, `value` means all of it, which only a read returns.
        if (!present.contains(key) && (key != api::valueKey || present.isEmpty()))
            stop(terminalSafe(u"Could not find %1 in the source, so nothing was copied."_s.arg(
                     core::quoted(name))),
                 exit_codes::notFound);
        if (!hasRow || !row->left.value || !row->left.value->type.isKnown())
            return std::nullopt;
        const api::PlainValue &plain = *row->left.value;
        // The secret's ID takes the place of a wrap as the value's origin.
        values.push_back({.wrapId = copy.source.preview.secretId.value(),
                          .keyName = key,
                          .value = core::SecretBytes::copyOf(plain.text.toStdString()),
                          .type = static_cast<api::ValueType>(plain.type)});
    }
    return values;
}

void announcePlainCopy(const std::vector<Copy> &copies)
{
    for (const Copy &copy : copies)
        warnIfPlain(lock::typedLocationOf(copy.source.target.draft));
    printError(u"This only copies plain settings, so no read is needed."_s);
}

std::optional<SourceValues> currentValuesOf(Session &session, const Invocation &given, Copy &copy)
{
    const bool isKnownAsPlain = isPlainOnBothSides(copy);
    const bool mayBePlain = copy.foundKeys.isEmpty() && copy.source.preview.secretId &&
                            copy.destination.preview.listsPlainKeys;
    if (given.has(copyRequest) || !(isKnownAsPlain || mayBePlain))
        return std::nullopt;
    const auto comparison = compareSides(session, {copy}, secretsOf(copy));
    if (!comparison)
        return std::nullopt;
    if (copy.keys.isEmpty()) {
        const auto isUnknown = [](const auto &row) {
            return row.left.state == ComparedState::Unknown;
        };
        if (isKnownAsPlain && std::ranges::any_of(comparison->rows, isUnknown))
            stopAtUnknownValue(*comparison, copy.source.target.name);
        // The source may have gained or lost keys since its preview. An incomplete comparison may
        // lack some of them.
        const QStringList keys = sourceKeysIn(*comparison, {});
        if (!comparison->isComplete || keys.isEmpty())
            return std::nullopt;
        takeFoundKeys(session, copy, keys);
        checkDirection(given, copy, copy.source.preview.isProduction);
    }
    return isPlainOnBothSides(copy) ? sourceValuesIn(*comparison, {}, copy) : std::nullopt;
}

std::optional<std::vector<SourceValues>> currentValuesOf(Session &session,
                                                         const std::vector<Copy> &copies,
                                                         const Folder &source,
                                                         const Folder &destination)
{
    if (!std::ranges::all_of(copies, isPlainOnBothSides))
        return std::nullopt;
    // Comparing folders makes agents read all their secrets, which is a waste for just one.
    const bool isSingle = copies.size() == 1;
    const auto comparison =
        compareSides(session, copies,
                     isSingle ? secretsOf(copies.front())
                              : api::ComparisonInput{fullNameOf(source), fullNameOf(destination)});
    if (!comparison)
        return std::nullopt;
    std::vector<SourceValues> all;
    for (const Copy &copy : copies) {
        const QString path = copy.source.target.draft.targetSecretRef.mid(source.typed.path.size());
        auto values = sourceValuesIn(*comparison, isSingle ? QString() : path, copy);
        if (!values)
            return std::nullopt;
        all.push_back(std::move(*values));
    }
    return all;
}

bool areSameValues(const SourceValues &some, const SourceValues &others)
{
    return std::ranges::equal(some, others, [](const auto &one, const auto &other) {
        return one.keyName == other.keyName && one.type == other.type &&
               one.value.view() == other.value.view();
    });
}

[[noreturn]] void stopAtChangedSource()
{
    stop(u"The source has changed since this command started, so nothing was copied. Run the "
         u"command again."_s,
         exit_codes::conflict);
}

/// Returns whether a whole JSON object is copied to where some of its keys may be plain.
bool mayExposeInnerKeys(const Copy &copy)
{
    return copy.destination.preview.listsPlainKeys && copy.source.preview.secretForm == u"keys" &&
           copy.sourceForm() == CopyForm::Whole && copy.destinationForm() == CopyForm::Whole;
}

} // namespace

std::optional<SourceValues> fetchPlainValues(Session &session, const Invocation &given, Copy &copy)
{
    auto values = currentValuesOf(session, given, copy);
    if (values)
        announcePlainCopy({copy});
    return values;
}

std::optional<std::vector<SourceValues>> fetchPlainValues(Session &session,
                                                          const std::vector<Copy> &copies,
                                                          const Folder &source,
                                                          const Folder &destination)
{
    auto values = currentValuesOf(session, copies, source, destination);
    if (values)
        announcePlainCopy(copies);
    return values;
}

void checkStillCurrent(Session &session, const Invocation &given, Copy copy,
                       const SourceValues &values)
{
    if (!canReachUser())
        return;
    const auto current = currentValuesOf(session, given, copy);
    if (!current || !areSameValues(*current, values))
        stopAtChangedSource();
}

void checkStillCurrent(Session &session, const std::vector<Copy> &copies, const Folder &source,
                       const Folder &destination, const std::vector<SourceValues> &values)
{
    if (!canReachUser())
        return;
    const auto current = currentValuesOf(session, copies, source, destination);
    if (!current || !std::ranges::equal(*current, values, areSameValues))
        stopAtChangedSource();
}

void confirmExposedValues(const Session &session, const Invocation &given,
                          const std::vector<Copy> &copies, QStringList &shown)
{
    QStringList warnings;
    QStringList audience;
    for (const Copy &copy : copies) {
        if (const QString warning = terminalSafe(
                u"Warning: %1 is a JSON object, and some keys are plain in %2. If the object has "
                u"any of them, anyone who can list the copy and request or approve access to it "
                u"will see their values."_s.arg(core::quoted(copy.source.target.name),
                                                core::quoted(copy.destination.target.name)));
            mayExposeInnerKeys(copy) && !shown.contains(warning))
            warnings.append(warning);
        for (const QString &key : copy.foundKeys) {
            if (areAllPlain(copy.source, {key}) ||
                !areAllPlain(copy.destination, copy.renamed({key})))
                continue;
            const QString warning =
                terminalSafe(u"Warning: %1 is hidden, but its copy in %2 will be plain."_s.arg(
                    core::quoted(nameOfValue(copy.source.target, key)),
                    core::quoted(copy.destination.target.name)));
            if (shown.contains(warning))
                continue;
            warnings.append(warning);
            audience += plainKeyLines(copy.destination.preview);
        }
    }
    shown += warnings;
    audience.removeDuplicates();
    confirmWarnings(session, given, warnings + audience, Concern::LikelyMistake);
}

} // namespace sb::cli
