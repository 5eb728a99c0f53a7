#include "server/requests/plain/plain_changes.h"

#include "server/platform/common/sentence_text.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/plain/plain_change_rules.h"
#include "server/requests/query/summary_rules.h"
#include "server/requests/submit/request_submission.h"
#include "server/requests/submit/undo_rules.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/api/request_warnings.h"
#include "shared/core/clock.h"
#include "shared/model/request_warning.h"

#include <algorithm>
#include <utility>

namespace sb::services {

using domain::AccessRequest;
using storage::Transaction;

namespace {

bool mayWritePlainKeys(const AccessRequest &request)
{
    return request.mayHavePlainKeys && request.secretId && !request.deletesSecret &&
           (request.isPending() || request.status == api::RequestStatus::Approved);
}

void warnOfExposure(AccessRequest &change, const domain::CurrentValues &current)
{
    const QString text = domain::exposureTextOf(change, current);
    if (text.isEmpty())
        return;
    const QString code = domain::exposureWarning.toString();
    api::addWarning(change, {.code = code,
                             .level = model::warningLevel(code),
                             .text = domain::withDoubledBraces(text)});
    if (change.summary)
        change.summary = domain::summaryOf(change, core::SystemClock().now());
}

} // namespace

void PlainChanges::addCopies(Transaction &tx, const Submission &submission,
                             const AccessRequest &change, std::span<domain::SecretWrap> wraps) const
{
    if (change.plainKeys.isEmpty())
        return;
    const NewValues kept = submission.correctsId
                               ? openCopies(tx, {*submission.correctsId})[*submission.correctsId]
                               : NewValues();
    for (domain::SecretWrap &wrap : wraps) {
        const SubmittedValue &sent =
            *std::ranges::find(submission.values, wrap.keyName, &SubmittedValue::keyName);
        std::optional<api::PlainValue> copy;
        if (!sent.isKept)
            copy = domain::plainCopyOf(change, wrap.keyName, sent.value);
        else if (change.plainKeys.contains(wrap.keyName) && kept.contains(wrap.keyName))
            copy = kept.value(wrap.keyName);
        if (copy)
            wrap.plainValue = m_settings.sealNewValue(wrap.id, *copy);
    }
}

bool PlainChanges::copiesCurrentValues(Transaction &tx, const domain::Caller &caller,
                                       const Submission &submission) const
{
    if (submission.values.empty() || !submission.values.front().originalId)
        return false;
    const QUuid sourceId = submission.values.front().originalId.value();
    const domain::CurrentValues source = m_settings.load(tx, {sourceId}).value(sourceId);
    const auto isCopy = [&](const SubmittedValue &value) {
        const bool isPlaceholder = submission.hasPlaceholders && value.value.isEmpty();
        return value.originalId == sourceId && value.type &&
               std::ranges::any_of(source.values, [&](const auto &entry) {
                   const std::optional<api::PlainValue> &plain = entry.second;
                   return plain && plain->type == *value.type &&
                          (isPlaceholder || plain->text.toStdString() == value.value.view());
               });
    };
    // Check the permission first, so that nobody can test guesses against values they can't see.
    return !source.values.empty() && domain::maySeeCurrentValues(caller, source.place) &&
           std::ranges::all_of(submission.values, isCopy);
}

void PlainChanges::keepCopiedValuesHidden(Transaction &tx, const Submission &submission,
                                          AccessRequest &change) const
{
    QHash<QUuid, domain::CurrentValues> sourceOfRead;
    for (const SubmittedValue &value : submission.values) {
        if (!value.originalId || !change.plainKeys.contains(value.keyName))
            continue;
        // Ignore other people's values, or the warning would tell whether their keys are listed.
        const auto original = storage::wraps::find(tx, *value.originalId);
        if (!original || original->consumedByUser != change.requesterId)
            continue;
        const QUuid readId = original->requestId;
        if (!sourceOfRead.contains(readId)) {
            const QUuid sourceId = storage::requests::find(tx, readId).value().secretId.value();
            sourceOfRead.insert(readId, m_settings.load(tx, {sourceId}).value(sourceId));
        }
        if (!sourceOfRead[readId].isListed(original->keyName))
            change.plainKeys.removeAll(value.keyName);
    }
}

void PlainChanges::addWarnings(Transaction &tx, std::span<AccessRequest *const> requests) const
{
    loadAndWarn(tx, requests);
}

void PlainChanges::addValues(Transaction &tx, const domain::Caller &caller,
                             std::span<AccessRequest *const> requests) const
{
    const auto secrets = loadAndWarn(tx, requests);
    const core::Timestamp now = core::SystemClock().now();
    QList<QUuid> shownIds;
    for (const AccessRequest *request : requests) {
        if (mayWritePlainKeys(*request) && secrets.contains(*request->secretId) &&
            domain::maySeePlainChanges(caller, *request, now))
            shownIds.append(request->id);
    }
    const auto copies = openCopies(tx, shownIds);
    for (AccessRequest *request : requests) {
        if (shownIds.contains(request->id)) {
            request->plainRows =
                domain::plainRowsOf(caller, *request, secrets.value(request->secretId.value()),
                                    copies.value(request->id));
            domain::showPlainRows(*request);
        }
        // A change without rows needs a digest too, so that hiding its last value is noticed.
        if (!request->plainKeys.isEmpty())
            request->plainRows.digest = digestOf(request->plainRows);
    }
}

QString PlainChanges::exposureTextOfUndo(Transaction &tx, const AccessRequest &change) const
{
    if (!change.mayHavePlainKeys || !change.secretId)
        return {};
    AccessRequest undo = change;
    undo.restoresSecret = std::exchange(undo.deletesSecret, false);
    undo.removedKeys.clear();
    // Only this query returns what the change did to each key.
    undo.undone = domain::undoneOf(
        storage::requests::findWithVotes(tx, {change.id}).value(change.id, change));
    return domain::exposureTextOf(undo,
                                  m_settings.load(tx, {*change.secretId}).value(*change.secretId));
}

QHash<QUuid, domain::CurrentValues>
PlainChanges::loadAndWarn(Transaction &tx, std::span<AccessRequest *const> requests) const
{
    QSet<QUuid> secretIds;
    for (const AccessRequest *request : requests) {
        if (mayWritePlainKeys(*request))
            secretIds.insert(request->secretId.value());
    }
    if (secretIds.isEmpty())
        return {};
    auto secrets = m_settings.load(tx, secretIds);
    for (AccessRequest *request : requests) {
        if (mayWritePlainKeys(*request))
            warnOfExposure(*request, secrets.value(request->secretId.value()));
    }
    return secrets;
}

QHash<QUuid, PlainChanges::NewValues> PlainChanges::openCopies(Transaction &tx,
                                                               const QList<QUuid> &requestIds) const
{
    QHash<QUuid, NewValues> copies;
    if (requestIds.isEmpty())
        return copies;
    for (const domain::SecretWrap &wrap : storage::wraps::listPlainValues(tx, requestIds)) {
        if (const auto value = m_settings.openNewValue(wrap.id, wrap.plainValue))
            copies[wrap.requestId].insert(wrap.keyName, *value);
        else
            qWarning("cannot decrypt the plain copy of value %s",
                     qPrintable(wrap.id.toString(QUuid::WithoutBraces)));
    }
    return copies;
}

QByteArray PlainChanges::digestOf(const domain::PlainRows &rows) const
{
    QStringList lines;
    for (const api::KeyChange &row : rows.keys) {
        // The text for two equal values depends on when the current one was read, which isn't news.
        const bool areEqual = row.after && row.before == row.after;
        lines << row.keyName
              << (areEqual ? QString(u"same "_s + domain::plainValueText(*row.after))
                           : row.valueText);
    }
    return m_key.ofShownValues(lines.join(u'\n'));
}

} // namespace sb::services
