#include "console/requests/inbox_model.h"

#include "console/requests/batch_text.h"
#include "console/requests/request_columns.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "shared/api/alike_requests.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

bool isMoreUrgent(const AccessRequest &left, const AccessRequest &right)
{
    const auto rank = [](const AccessRequest &request) {
        return std::tuple(-urgencyOf(request), request.createdAt.micros, request.id);
    };
    return rank(left) < rank(right);
}

/// Its text is what the filter searches and Ctrl+C copies.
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

void addChips(const AccessRequest &request, std::vector<Chip> &chips)
{
    const auto add = [&chips](const QString &text, Tone tone) {
        if (std::ranges::none_of(chips, [&](const Chip &chip) {
                return chip.text.compare(text, Qt::CaseInsensitive) == 0;
            }))
            chips.push_back({.text = text, .tone = tone});
    };
    if (request.isProduction())
        add(tr("Production"), Tone::Production);
    const std::vector<api::RequestTag> tags = summaryOf(request).tags;
    // A warning without room still turns the “+1” red, but a comment would go unnoticed there.
    if (const auto comment = std::ranges::find(tags, u"comment"_s, &api::RequestTag::code);
        comment != tags.end())
        add(oneLine(comment->text), Tone::Info);
    const std::chrono::seconds left(request.expiresAt.seconds() - currentTime().seconds());
    if (const ShownStatus status = statusOf(request); !request.isPending())
        add(status.text, status.tone);
    else if (left < std::chrono::hours(1))
        add(tr("expires in %1").arg(spanText(left)), Tone::Warning);
    // The gravest come first, because the last ones may have no room.
    for (const Tone tone : {Tone::Bad, Tone::Info, Tone::Neutral}) {
        for (const api::RequestTag &tag : tags) {
            if (tag.code == "production"_L1)
                continue;
            if (tone == (tag.level == "danger"_L1    ? Tone::Bad
                         : tag.level == "warning"_L1 ? Tone::Info
                                                     : Tone::Neutral))
                add(oneLine(tag.text), tone);
        }
    }
    if (request.isSigned())
        add(tr("Locked"), Tone::Neutral);
}

} // namespace

InboxModel::InboxModel(const NameOf &projectName, QObject *parent)
    : RowTableModel(inboxColumns(projectName), parent), m_projectName(projectName)
{
    // The batches have numbers of rows.
    connect(this, &InboxModel::rowsAboutToBeInserted, this, &InboxModel::dropBatches);
    connect(this, &InboxModel::rowsAboutToBeRemoved, this, &InboxModel::dropBatches);
    connect(this, &InboxModel::modelAboutToBeReset, this, &InboxModel::dropBatches);
}

QSet<QString> InboxModel::formBatches(const QSet<QUuid> &apart)
{
    std::map<std::tuple<QUuid, std::optional<QUuid>, std::optional<QString>>, Batch> alike;
    for (int row = 0; row < rowCount(); ++row) {
        const AccessRequest &request = at(row);
        if (!request.summary || !api::whyNotTogether(request, request).isEmpty())
            continue;
        Batch &batch = alike[{request.requesterId, request.projectId, request.environment}];
        if (!request.summary->isRoutine)
            ++batch.different;
        else if (!apart.contains(request.id))
            batch.rows.push_back(row);
    }
    m_batches.clear();
    QSet<QString> folded;
    for (auto &[key, all] : alike) {
        std::ranges::sort(all.rows, {}, [this](int row) { return at(row).createdAt.micros; });
        for (std::size_t from = 0; from + 1 < all.rows.size(); from += api::maxAtOnce) {
            Batch &batch = m_batches[all.rows[from]];
            batch.different = all.different;
            batch.rows.push_back(all.rows[from]);
            for (std::size_t next = from + 1;
                 next < all.rows.size() && next < from + api::maxAtOnce; ++next) {
                batch.rows.push_back(all.rows[next]);
                folded.insert(rowId(all.rows[next]));
            }
        }
    }
    return folded;
}

RequestBatch InboxModel::batchAt(int row) const
{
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
        if (std::ranges::find(batch.rows, row) != batch.rows.end())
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
    const bool isBatch = !batch.requests.empty();
    // Spoken with the address, because some people can choose their name.
    const QString person = oneLine(isSpoken ? requesterText(first) : requesterNameText(first));
    const QString reason = isBatch ? reasonsOf(batch.requests).join(u" · "_s) : first.justification;
    ListRow shown{
        .badge = {.person = requesterNameText(first)},
        .title = oneLine(isBatch ? environmentOf(first, m_projectName) : summary.place),
        .line = (isSpoken ? u"%1, %2"_s : u"%1 · %2"_s)
                    .arg(person, isBatch ? actionOfBatch(batch.requests) : oneLine(summary.action)),
        .note = oneLine(reason.left(maxShown))};
    addChips(first, shown.chips);
    bool hasVotes = first.isPending();
    for (const AccessRequest &request : batch.requests) {
        addChips(request, shown.chips);
        hasVotes = hasVotes && voteCountText(request) == voteCountText(first);
    }
    if (batch.different > 0)
        shown.chips.push_back(
            {counted(batch.different, tr("is different"), tr("are different")), Tone::Info});
    const QString age =
        spanText(std::chrono::seconds(currentTime().seconds() - first.createdAt.seconds()));
    shown.aside = isSpoken ? tr("%1 old").arg(age) : age;
    if (hasVotes)
        shown.aside = (isSpoken ? tr("%1 approvals, %2") : u"%1 · %2"_s)
                          .arg(voteCountText(first), shown.aside);
    return shown;
}

QVariant InboxModel::data(const QModelIndex &index, int role) const
{
    if ((role != Qt::AccessibleTextRole && role != Qt::ToolTipRole) || index.column() > 0 ||
        !checkIndex(index, CheckIndexOption::IndexIsValid))
        return RowTableModel::data(index, role);
    const QString text = spokenText(describe(index.row(), true));
    // As markup, a tool tip has several lines.
    return role == Qt::ToolTipRole ? u"<p>%1</p>"_s.arg(text.toHtmlEscaped()) : text;
}

QString InboxModel::cellSearchText(int row, int column) const
{
    return column == 0 ? RowTableModel::cellSearchText(row, column) : QString();
}

} // namespace sb::console
