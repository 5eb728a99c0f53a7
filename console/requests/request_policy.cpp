#include "console/requests/request_policy.h"

#include "console/requests/explanation_text.h"
#include "console/style/text_style.h"
#include "console/tables/table_view.h"

#include <chrono>

#include <QVBoxLayout>

namespace sb::console {

namespace {

/// Most users hear no event when somebody else gets or loses a role.
constexpr std::chrono::minutes validityOfApprovers(5);

} // namespace

RequestPolicy::RequestPolicy(Session &session, const NameOf &projectName, QWidget *parent)
    : QWidget(parent), m_session(session),
      m_model(new RowTableModel<api::ConsideredPolicy>(consideredPolicyColumns(projectName), this)),
      m_text(new TextBlock(tr("Policy"), this))
{
    auto *filter = new TableFilterModel(*m_model, this);
    auto *table = new TableView(this);
    table->setAccessibleName(tr("Checked policies"));
    table->setTable(*filter);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, spacing::one, 0, 0);
    column->setSpacing(spacing::one);
    column->addWidget(m_text);
    column->addWidget(table, 1);
}

void RequestPolicy::clear()
{
    m_call.cancel();
    expire();
    m_explanation.reset();
    m_model->clear();
    m_text->show({});
}

void RequestPolicy::follow(const api::AccessRequest &request, bool needsAll)
{
    // The details of a request with several groups name their approvers.
    const bool knowsApprovers =
        request.quorum || (!m_validity.hasExpired() && request.updatedAt == m_updatedAt &&
                           request.approveCount == m_approveCount);
    const bool isNeeded = needsAll || (request.isPending() && !knowsApprovers);
    if (!isNeeded || request.id.isNull() || !m_session.isSignedIn())
        return;
    m_updatedAt = request.updatedAt;
    m_approveCount = request.approveCount;
    m_validity = QDeadlineTimer(validityOfApprovers);
    QObject *context = m_call.start();
    m_session.requests().explain(
        request.id, context,
        m_call.ending<api::Explanation>([this](client::ApiResult<api::Explanation> answer) {
            // The details report errors, and their next load asks again.
            if (!answer)
                return expire();
            m_text->show(ruleText(*answer));
            m_model->setRows(answer->considered);
            m_explanation = std::move(*answer);
            Q_EMIT explained();
        }));
}

} // namespace sb::console

#include "moc_request_policy.cpp"
