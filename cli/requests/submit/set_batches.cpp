#include "cli/requests/submit/set_batches.h"

#include <span>

namespace sb::cli {

using namespace Qt::StringLiterals;

client::SetDraft Batch::takeFrom(client::SetDraft &all) const
{
    client::SetDraft set{.type = all.type};
    for (client::SetMemberDraft &member : std::span(all.members).subspan(first, size)) {
        // An empty reason stays empty, so that the server still notices if one is required.
        if (!member.draft.justification.trimmed().isEmpty())
            member.draft.justification += reasonSuffix;
        set.members.push_back(std::move(member));
    }
    return set;
}

std::vector<Batch> batchesOf(std::size_t count)
{
    constexpr auto maxSize = static_cast<std::size_t>(api::maxSetSize);
    std::vector<Batch> batches;
    std::size_t first = 0;
    const std::size_t total = (count + maxSize - 1) / maxSize;
    for (std::size_t left = total; left > 0; --left) {
        batches.push_back({.first = first, .size = (count - first + left - 1) / left});
        if (total > 1)
            batches.back().reasonSuffix = u" (set %1 of %2)"_s.arg(batches.size()).arg(total);
        first += batches.back().size;
    }
    return batches;
}

void checkSecretCount(qsizetype count)
{
    if (count > maxSecretsOfCommand)
        stop(u"One command can request up to %1 secrets, and this one has %2. Nothing was "
             u"requested."_s.arg(maxSecretsOfCommand)
                 .arg(count));
}

void confirmSeveralSets(const Session &session, const Invocation &given,
                        const RequestTargets &targets)
{
    const std::size_t sets = batchesOf(targets.size()).size();
    if (sets > 1)
        confirmWarnings(
            session, given,
            QStringList{
                u"Warning: A set can have up to %1 secrets, so these %2 changes will be "
                u"split into %3 sets. Each set is approved and written separately, so some "
                u"may be written while others are pending or rejected."_s.arg(api::maxSetSize)
                    .arg(targets.size())
                    .arg(sets)},
            Concern::LikelyMistake);
}

} // namespace sb::cli
