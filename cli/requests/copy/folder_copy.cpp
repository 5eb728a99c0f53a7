#include "cli/requests/copy/folder_copy.h"

#include "cli/locks/own_orders.h"
#include "cli/locks/plain_question.h"
#include "cli/requests/copy/copy_checks.h"
#include "cli/requests/copy/copy_types.h"
#include "cli/requests/copy/plain_copy.h"
#include "cli/requests/read/read_submission.h"
#include "cli/requests/read/value_reveal.h"
#include "cli/requests/submit/set_batches.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/submit/set_submission.h"
#include "cli/requests/submit/value_warnings.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/key_forms.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

QStringList keysToCopy(Session &session, const Invocation &given, const Folder &source)
{
    QStringList keys = keyArgumentsIn(session, source, given) + given.options.value(u"--key"_s);
    keys.removeDuplicates();
    if (keys.isEmpty() != given.has(u"--all"_s))
        stop(terminalSafe(u"%1 is a folder. Either name the secrets to copy, or use --all."_s.arg(
            core::quoted(source.name))));
    if (given.has(copyAs) && (keys.size() != 1 || given.value(copyAs).isEmpty()))
        stop(copyAs + u" requires exactly one key and a new name for it."_s);
    return keys.isEmpty() ? allKeysIn(session, source) : keys;
}

/// Returns the keys in the destination. They keep the user's spelling, unless that would move a
/// secret into or out of a subfolder, as `DB_USER` would for `db/user`.
QStringList destinationKeys(const Folder &source, const Folder &destination, QStringList keys)
{
    if (!api::factsOf(destination.providerType).hasFolders)
        return keys;
    for (QString &key : keys) {
        if (const QString stored = storedKeyOf(source, key);
            api::upperCasePath(stored) != api::upperCasePath(key))
            key = stored;
    }
    return keys;
}

class FolderCopy
{
public:
    /// Ends the command if the copy can't work, before anyone is asked for approval.
    FolderCopy(Session &session, const Invocation &given, const Folder &source,
               const Folder &destination)
        : m_session(session), m_given(given), m_sourceName(source.name),
          m_toText(u" (copy to %1)"_s.arg(destination.name))
    {
        const QStringList keys = keysToCopy(session, given, source);
        m_sources = targetsIn(session, {}, source, keys);
        m_destinations = targetsIn(session, given, destination,
                                   given.has(copyAs) ? given.options.value(copyAs)
                                                     : destinationKeys(source, destination, keys));
        for (std::size_t at = 0; at < m_sources.size(); ++at) {
            if (lock::typedLocationOf(m_sources[at].draft) ==
                lock::typedLocationOf(m_destinations[at].draft))
                stop(terminalSafe(
                    u"%1 would be copied to itself."_s.arg(core::quoted(m_sources[at].name))));
            // The previews aren't known yet, so this only checks the lock files.
            checkSide({m_sources[at]});
            checkSide({m_destinations[at]});
        }
        checkFitTogether(m_sources);
        checkFitTogether(m_destinations);
        previewSources();
        previewChanges(session, m_destinations,
                       deadlineForKeys(session, given, api::RequestType::Patch));
        for (std::size_t at = 0; at < m_sources.size(); ++at) {
            const Copy copy = copyAt(at);
            stopAtGoneSecret(session, copy.source.target, copy.source.preview);
            checkDirection(given, copy, copy.source.preview.isProduction);
            RequestTarget &target = m_destinations[at];
            target.typed = confirmPlain({lock::typedLocationOf(target.draft)}, target.typed);
        }
    }

    [[nodiscard]] std::vector<Copy> copies() const
    {
        std::vector<Copy> all;
        all.reserve(m_sources.size());
        for (std::size_t at = 0; at < m_sources.size(); ++at)
            all.push_back(copyAt(at));
        return all;
    }

    /// Shows the warnings about both folders, and asks for the reason.
    void confirm(bool needsReads)
    {
        confirmSeveralSets(m_session, m_given, m_destinations);
        Invocation withReason = m_given;
        withReason.options.insert(copyReason, QStringList{m_given.value(copyReason)});
        if (needsReads)
            confirmTargets(m_session, withReason, m_sources, api::RequestType::Read, onlyValueKey);
        confirmExposedValues(m_session, m_given, copies(), m_shownWarnings);
        confirmTargets(m_session, m_given, m_destinations, api::RequestType::Patch, onlyValueKey);
        for (std::size_t at = 0; at < m_sources.size(); ++at) {
            if (reason().isEmpty() && copyAt(at).needsReason())
                stop(u"Specify a reason for the approvers with --reason."_s);
        }
        checkChanges(m_session, m_given, m_destinations, originSuffix(m_sourceName));
        // Without secret.list, only this check finds the plain keys.
        confirmExposedValues(m_session, m_given, copies(), m_shownWarnings);
    }

    void awaitValues(std::optional<std::chrono::milliseconds> timeout)
    {
        awaitReads(
            m_reads, timeout, u"Nothing was copied."_s, [&] { requestValues(); },
            [&] { checkAgain(); });
    }

    using Revealed = std::vector<SourceValues>;

    [[nodiscard]] Revealed reveal() { return revealReads(m_reads); }

    [[nodiscard]] int submit(Revealed revealed)
    {
        std::vector<client::PatchValue> values;
        QStringList mistakes;
        for (std::size_t at = 0; at < revealed.size(); ++at) {
            values.push_back(copiedValue(copyAt(at), std::move(revealed[at].front())));
            omitNeedlessType(copyAt(at), values[at]);
            checkValueOfMember(m_destinations[at], values[at].value);
            mistakes += valueMistakes(m_destinations[at].draft.targetProviderType,
                                      m_sources[at].name, values[at].value);
        }
        confirmWarnings(m_session, m_given, mistakes, Concern::LikelyMistake);
        const auto readId =
            m_reads.empty() ? std::nullopt : std::optional(m_reads.front().requestId());
        for (RequestTarget &target : m_destinations)
            target.printsValues = !readId;
        return submitWholeValues(m_session, askingAgainForReason(m_given), m_destinations, values,
                                 originSuffix(m_sourceName, readId, values));
    }

private:
    [[nodiscard]] QString reason() const
    {
        return m_destinations.front().draft.justification.trimmed();
    }

    [[nodiscard]] Copy copyAt(std::size_t at) const
    {
        return {.source = {m_sources[at], m_sources[at].preview.value()},
                .destination = {m_destinations[at], m_destinations[at].preview.value()},
                .keys = onlyValueKey,
                .keysOfRead = onlyValueKey,
                .foundKeys = onlyValueKey};
    }

    [[nodiscard]] std::vector<QStringList> keysOfReads() const
    {
        return {m_sources.size(), onlyValueKey};
    }

    void previewSources()
    {
        previewReads(m_session, m_sources, keysOfReads(), QDeadlineTimer());
        for (const RequestTarget &source : m_sources)
            checkSide({source, source.preview.value()});
    }

    void requestValues()
    {
        for (RequestTarget &source : m_sources)
            source.draft.justification = QString(reason() + m_toText).trimmed();
        requestTogether(m_session, m_reads, m_sources, keysOfReads());
        for (std::size_t at = 0; at < m_reads.size(); ++at) {
            checkDirection(m_given, copyAt(at), m_reads[at].current().isProduction());
            // With a lock file, creating the opener shows which secret the values belong to, or
            // refuses to reveal them.
            (void)m_reads[at].opener();
        }
    }

    /// Checks both sides again, because the approval may have taken hours.
    void checkAgain()
    {
        for (const AwaitedRead &read : m_reads)
            stopAtOutdatedRead(read.current());
        stopAtPastTime(copyAt(0));
        previewSources();
        checkChanges(m_session, askingAgainForReason(m_given), m_destinations,
                     originSuffix(m_sourceName));
        for (std::size_t at = 0; at < m_reads.size(); ++at) {
            Copy copy = copyAt(at);
            checkDirection(m_given, copy, m_reads[at].current().isProduction());
            confirmNewMistakes(m_session, m_given, copy.destination);
        }
        confirmExposedValues(m_session, m_given, copies(), m_shownWarnings);
        // A source may have changed while a prompt was waiting.
        for (const Batch &batch : batchesOf(m_reads.size())) {
            const api::AccessRequest &first = m_reads[batch.first].current();
            if (first.set)
                std::ranges::for_each(m_session.orStop(fetchSet(m_session, first)).members,
                                      stopAtOutdatedRead);
            else
                stopAtOutdatedRead(m_session.orStop(fetchRequest(m_session, first.id)));
        }
    }

    Session &m_session;
    const Invocation &m_given;
    QString m_sourceName;
    /// The suffix for the reason of the reads.
    QString m_toText;
    QStringList m_shownWarnings;
    /// These three are parallel lists, with one element per copied secret. Plain settings have no
    /// reads.
    RequestTargets m_sources;
    RequestTargets m_destinations;
    AwaitedReads m_reads;
};

} // namespace

int copyFolder(Session &session, const Invocation &given, Folder source)
{
    refuseForFolder(given, {copyRequest, u"--whole-value"_s});
    auto destination = findFolder(session, {}, given.argument(u"destination"_s));
    if (!destination)
        stop(terminalSafe(u"%1 is a folder, so the destination must be one too: a name like "
                          u"/shop/prod/ in Parameter Store, or 'prod-*' in Azure and Google."_s.arg(
                              core::quoted(source.name))));
    source.prefersExactNames = true;
    destination->prefersExactNames = true;
    // Otherwise, copying `api/key` would overwrite an unrelated `API_KEY`.
    destination->matchesSlashesExactly = true;
    FolderCopy copy(session, given, source, *destination);
    auto plainValues = fetchPlainValues(session, copy.copies(), source, *destination);
    copy.confirm(!plainValues);
    if (plainValues) {
        checkStillCurrent(session, copy.copies(), source, *destination, *plainValues);
        return copy.submit(std::move(*plainValues));
    }
    copy.awaitValues(timeoutOf(given));
    auto values = copy.reveal();
    try {
        return copy.submit(std::move(values));
    } catch (const Stop &) {
        printError(u"The values have already been revealed. To try again, request a new read."_s);
        throw;
    }
}

} // namespace sb::cli
