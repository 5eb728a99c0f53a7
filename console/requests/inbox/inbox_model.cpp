#include "console/requests/inbox/inbox_model.h"

#include "console/requests/text/request_columns.h"
#include "console/requests/text/set_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/decision.h"

#include <algorithm>
#include <tuple>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

bool isMoreUrgent(const AccessRequest &left, const AccessRequest &right)
{
    const auto rank = [](const AccessRequest &request) {
        const int urgency = request.summary ? request.summary->urgency : 0;
        return std::tuple(-urgency, request.createdAt.micros, request.id);
    };
    return rank(left) < rank(right);
}

/// Returns the column whose text the filter searches and Ctrl+C copies.
Column<AccessRequest> wholeRequestColumn(const NameOf &projectName)
{
    return {.id = u"request"_s,
            .title = tr("Request"),
            .text =
                [projectName](const AccessRequest &request) {
                    const api::RequestSummary summary = summaryOf(request);
                    QStringList parts{requesterText(request), summary.action, summary.place,
                                      keysText(request), request.justification};
                    for (const api::RequestTag &tag : summary.tags)
                        parts.append(tag.text);
                    parts << projectText(request, projectName)
                          << request.environment.value_or(QString()) << storeText(request)
                          << statusOf(request).text << core::toText(request.id);
                    return parts.join(u'\t');
                },
            .isName = true,
            .isFirstOrder = true,
            .less = isMoreUrgent};
}

std::vector<Column<AccessRequest>> inboxColumns(const NameOf &projectName)
{
    std::vector<Column<AccessRequest>> columns{wholeRequestColumn(projectName)};
    for (Column<AccessRequest> &column : requestColumns(projectName)) {
        column.isHidden = true;
        columns.push_back(std::move(column));
    }
    return columns;
}

void addChip(std::vector<Chip> &chips, const QString &text, Tone tone)
{
    if (std::ranges::none_of(chips, [&](const Chip &chip) {
            return chip.text.compare(text, Qt::CaseInsensitive) == 0;
        }))
        chips.push_back({.text = text, .tone = tone});
}

Tone toneOfTag(const AccessRequest &request, const api::RequestTag &tag)
{
    if (request.deletesSecret && tag.text == "delete"_L1)
        return Tone::Bad;
    return toneOfLevel(tag.level) == Tone::Info ? Tone::Neutral : toneOfLevel(tag.level);
}

void addTags(const AccessRequest &request, std::vector<Chip> &chips)
{
    for (const api::RequestSummary summary = summaryOf(request);
         const api::RequestTag &tag : summary.tags) {
        // Skip these two tags, which the row already shows in another way.
        if (tag.code != "production"_L1 && tag.text != "waiting for its set"_L1)
            addChip(chips, oneLine(tag.text), toneOfTag(request, tag));
    }
    const std::chrono::seconds left(request.expiresAt.seconds() - currentTime().seconds());
    if (request.isPending() && left < std::chrono::hours(1))
        addChip(chips, tr("expires in %1").arg(spanText(left)), Tone::Warning);
    if (request.isSigned())
        addChip(chips, tr("Locked"), Tone::Neutral);
}

std::optional<ShownStatus> statusOfRow(const AccessRequest &first, bool isSet)
{
    if (isSet && first.set) {
        const ShownStatus status = statusOfSet(*first.set);
        // If there are values to reveal, say so instead of “executed”.
        if (!first.isPatch() && status.tone == Tone::Good)
            return statusOf(first);
        return status.tone == Tone::Neutral ? std::nullopt : std::optional(status);
    }
    if (needsApproval(first))
        return std::nullopt;
    ShownStatus status = statusOf(first);
    // The pending review already has a red tag, so keep the status neutral instead of adding a
    // second one.
    if (first.isToReview() && first.status == api::RequestStatus::Executed &&
        status.text == labelOfRequestStatus(first.status))
        status.tone = Tone::Neutral;
    return status;
}

/// Returns the chip for a set's member that has its own row. It must still reveal whether the set
/// has failed.
Chip chipOfMember(const AccessRequest &member)
{
    const ShownStatus status = statusOfSet(member.set.value_or(api::RequestSet()));
    if (member.isPatch() && status.tone == Tone::Bad)
        return {tr("set: %1").arg(status.text), Tone::Bad};
    return {tr("in a set"), Tone::Neutral};
}

/// Returns the row's chips: Production first, and then the most serious, because the last ones may
/// not fit.
std::vector<Chip> chipsOfRow(const AccessRequest &first, const RequestBatch &batch)
{
    std::vector<Chip> chips;
    addTags(first, chips);
    for (const AccessRequest &request : batch.requests)
        addTags(request, chips);
    if (batch.different > 0)
        addChip(chips, tr("%1 more listed separately").arg(batch.different), Tone::Info);
    if (batch.requests.empty() && isInSet(first))
        chips.push_back(chipOfMember(first));
    std::ranges::stable_sort(chips, std::greater(),
                             [](const Chip &chip) { return severityOf(chip.tone); });
    // Red tags, comments and value problems go before the status, because an approver must not miss
    // them.
    const auto isVital = [](const Chip &chip) {
        return chip.tone == Tone::Bad || chip.text == "comment"_L1 ||
               chip.text == "value problem"_L1;
    };
    const auto vital = std::ranges::stable_partition(chips, isVital).begin() - chips.begin();
    // Only two tags are sure to fit, so “Production” follows them if there are several.
    const bool isCrowded = vital > 1 && chips.begin()[vital - 1].tone != Tone::Bad;
    // Shorten this tag, so that the comment that an emergency approval overrode fits next to it.
    const auto review = std::ranges::find(chips, u"emergency to review"_s, &Chip::text);
    if (isCrowded && review != chips.end())
        review->text = tr("needs review");
    if (const auto status = statusOfRow(first, !batch.requests.empty() && first.set)) {
        std::erase_if(
            chips, [&](const Chip &chip) { return chip.text == status->text && !isVital(chip); });
        // A red tag, such as for a database user that still works, means that not all is well.
        const bool isMisleading =
            status->tone == Tone::Good && std::ranges::contains(chips, Tone::Bad, &Chip::tone);
        chips.insert(chips.begin() + vital,
                     {status->text, isMisleading ? Tone::Neutral : status->tone});
    }
    if (first.isProduction())
        chips.insert(chips.begin() + (isCrowded ? vital : 0), {tr("Production"), Tone::Production});
    return chips;
}

/// Returns the progress of a pending row. Empty if its requests differ, or a set has none yet.
QString votesOfRow(const AccessRequest &first, const RequestBatch &batch, bool isSpoken)
{
    if (first.set && !batch.requests.empty()) {
        const int approved = first.set->size - first.set->needsApproval;
        return first.set->counts.pending == first.set->size && approved > 0
                   ? tr("%1 of %2 approved").arg(approved).arg(first.set->size)
                   : QString();
    }
    const QString votes = voteCountText(first);
    const auto differs = [&](const AccessRequest &each) { return voteCountText(each) != votes; };
    if (!first.isPending() || std::ranges::any_of(batch.requests, differs))
        return {};
    return isSpoken ? tr("%1 approvals").arg(votes) : votes;
}

} // namespace

InboxModel::InboxModel(const NameOf &projectName, QObject *parent)
    : RowTableModel(inboxColumns(projectName), parent), m_projectName(projectName)
{
    // Batches refer to row numbers, so drop them whenever the rows change.
    connect(this, &InboxModel::rowsAboutToBeInserted, this, &InboxModel::dropBatches);
    connect(this, &InboxModel::rowsAboutToBeRemoved, this, &InboxModel::dropBatches);
    connect(this, &InboxModel::modelAboutToBeReset, this, &InboxModel::dropBatches);
}

bool InboxModel::hasSets() const
{
    return m_foldsSets && std::ranges::any_of(rows(), [](const AccessRequest &request) {
               return request.set.has_value();
           });
}

int InboxModel::rowFor(const AccessRequest &request) const
{
    const int own = rowOf(core::toText(request.id));
    if (own >= 0 || !m_foldsSets || !request.setId)
        return own;
    const auto found = std::ranges::find(rows(), request.setId, &AccessRequest::setId);
    return found == rows().end() ? -1 : static_cast<int>(found - rows().begin());
}

QSet<QString> InboxModel::formBatches(const QSet<QUuid> &apart)
{
    m_batches.clear();
    QHash<QString, Batch> similar;
    for (int row = 0; row < rowCount(); ++row) {
        const AccessRequest &request = at(row);
        if (!request.summary || request.summary->similarityKey.isEmpty() || request.set)
            continue;
        Batch &batch = similar[request.summary->similarityKey];
        if (!request.summary->isRoutine)
            ++batch.different;
        else if (!apart.contains(request.id))
            batch.rows.push_back(row);
    }
    QSet<QString> folded;
    for (Batch &all : similar) {
        std::ranges::sort(all.rows, {}, [this](int row) { return at(row).createdAt.micros; });
        for (std::size_t from = 0; from + 1 < all.rows.size(); from += api::maxDecidedTogether) {
            Batch &batch = m_batches[all.rows[from]];
            batch.different = all.different;
            batch.rows.push_back(all.rows[from]);
            for (std::size_t next = from + 1;
                 next < all.rows.size() && next < from + api::maxDecidedTogether; ++next) {
                batch.rows.push_back(all.rows[next]);
                folded.insert(rowId(all.rows[next]));
            }
        }
    }
    return folded;
}

RequestBatch InboxModel::batchAt(int row) const
{
    if (isSet(row))
        return {.requests = {at(row)}};
    const Batch batch = m_batches.value(row);
    RequestBatch found{.different = batch.different};
    found.requests.reserve(batch.rows.size());
    for (const int each : batch.rows)
        found.requests.push_back(at(each));
    return found;
}

int InboxModel::firstOfBatch(int row) const
{
    for (const Batch &batch : m_batches) {
        if (std::ranges::contains(batch.rows, row))
            return batch.rows.front();
    }
    return row;
}

ListRow InboxModel::rowAt(int row) const
{
    return describe(row, false);
}

ListRow InboxModel::describe(int row, bool isSpoken) const
{
    constexpr int maxShown = 400;
    const AccessRequest &first = at(row);
    const api::RequestSummary summary = summaryOf(first);
    const RequestBatch batch = batchAt(row);
    const bool isBatch = batch.requests.size() > 1;
    // Screen readers also get the email address, because some users can choose their own display
    // name.
    const QString person = oneLine(isSpoken ? requesterText(first) : requesterNameText(first));
    const QString reason = isBatch ? reasonsOf(batch.requests).join(u" · "_s) : first.justification;
    ListRow shown{
        .badge = {.person = requesterNameText(first)},
        .title = oneLine(isBatch ? environmentOf(first, m_projectName) : summary.place),
        .line = (isSpoken ? u"%1, %2"_s : u"%1 · %2"_s)
                    .arg(person, isBatch ? actionOfBatch(batch.requests) : oneLine(summary.action)),
        .note = oneLine(reason.left(maxShown))};
    shown.chips = chipsOfRow(first, batch);
    const QString age =
        spanText(std::chrono::seconds(currentTime().seconds() - first.createdAt.seconds()));
    shown.aside = isSpoken ? tr("%1 old").arg(age) : age;
    if (const QString votes = votesOfRow(first, batch, isSpoken); !votes.isEmpty())
        shown.aside = (isSpoken ? u"%1, %2"_s : u"%1 · %2"_s).arg(votes, shown.aside);
    return shown;
}

QVariant InboxModel::data(const QModelIndex &index, int role) const
{
    if ((role != Qt::AccessibleTextRole && role != Qt::ToolTipRole) || index.column() > 0 ||
        !checkIndex(index, CheckIndexOption::IndexIsValid))
        return RowTableModel::data(index, role);
    const QString text = spokenText(describe(index.row(), true));
    // Use markup, so that the tooltip wraps.
    return role == Qt::ToolTipRole ? u"<p>%1</p>"_s.arg(text.toHtmlEscaped()) : text;
}

QString InboxModel::cellSearchText(int row, int column) const
{
    return column == 0 ? RowTableModel::cellSearchText(row, column) : QString();
}

} // namespace sb::console
