#include "console/requests/inbox/request_filters.h"

#include "console/requests/text/request_words.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QBoxLayout>
#include <QUrlQuery>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::RequestStatus;

namespace {

/// These two appear in the status filter, although they aren't request statuses.
const QString runningAccess = u"running"_s;
const QString openReview = u"review"_s;

} // namespace

RequestFilters::RequestFilters(const Session &session, QWidget *parent)
    : QWidget(parent), m_whose(new QComboBox(this)), m_status(new QComboBox(this)),
      m_type(new QComboBox(this)), m_period(new QPushButton(icon(u"cancel"_s), {}, this))
{
    m_whose->addItem(tr("Anyone"));
    m_whose->addItem(tr("Mine"), core::toText(session.user().id));
    m_whose->setAccessibleName(tr("Requester"));
    m_whose->setToolTip(tr("Show everyone's requests or only yours"));
    // Hide the requester filter from users who can only see their own requests.
    if (!session.may(model::permissions::requestReadAll) &&
        !session.may(model::permissions::secretApprove))
        m_whose->hide();
    m_status->addItem(tr("Any status"));
    for (const RequestStatus status :
         {RequestStatus::Pending, RequestStatus::Approved, RequestStatus::Executed,
          RequestStatus::Failed, RequestStatus::Rejected, RequestStatus::Expired,
          RequestStatus::Cancelled})
        m_status->addItem(labelOfRequestStatus(status), api::toName(status));
    m_status->addItem(tr("active access"), runningAccess);
    m_status->addItem(tr("needs review"), openReview);
    m_status->setAccessibleName(tr("Status"));
    m_status->setToolTip(tr("Filter by status"));
    m_type->addItem(tr("Any action"));
    m_type->addItem(tr("Change"), u"patch"_s);
    m_type->addItem(tr("Read"), u"read"_s);
    m_type->setAccessibleName(tr("Action"));
    m_type->setToolTip(tr("Show only change requests or only read requests"));
    auto *row = new QHBoxLayout;
    row->setSpacing(spacing::one);
    for (QComboBox *combo : {m_whose, m_status, m_type}) {
        combo->setProperty("role", u"filter"_s);
        row->addWidget(combo);
        connect(combo, &QComboBox::activated, this, &RequestFilters::changed);
    }
    row->addStretch(1);
    m_period->setObjectName(u"period"_s);
    m_period->setToolTip(tr("Remove this filter to show requests from any time"));
    m_period->hide();
    connect(m_period, &QPushButton::clicked, this, [this] {
        setDays(0);
        Q_EMIT changed();
    });
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(12, 5, 12, 0);
    column->setSpacing(spacing::one);
    column->addLayout(row);
    column->addWidget(m_period, 0, Qt::AlignLeft);
}

client::RequestFilter RequestFilters::filter() const
{
    client::RequestFilter filter{.status = m_status->currentData().toString(),
                                 .type = m_type->currentData().toString(),
                                 .requesterId = m_whose->currentData().toString()};
    filter.runningAccess = filter.status == runningAccess;
    filter.toReview = filter.status == openReview;
    if (filter.runningAccess || filter.toReview)
        filter.status.clear();
    // The first day begins at midnight, as in the overview.
    if (m_days > 0)
        filter.since = core::Timestamp::fromSeconds(
            QDate::currentDate().addDays(1 - m_days).startOfDay().toSecsSinceEpoch());
    return filter;
}

void RequestFilters::set(const QString &query)
{
    const QUrlQuery filters(query);
    m_whose->setCurrentIndex(0);
    m_status->setCurrentIndex(std::max(0, m_status->findData(filters.queryItemValue(u"status"_s))));
    m_type->setCurrentIndex(0);
    setDays(filters.queryItemValue(u"days"_s).toInt());
}

void RequestFilters::setDays(int days)
{
    m_days = days;
    m_period->setText(tr("Last %1 days").arg(days));
    m_period->setVisible(days > 0);
}

} // namespace sb::console

#include "moc_request_filters.cpp"
