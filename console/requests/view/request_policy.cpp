#include "console/requests/view/request_policy.h"

#include "console/requests/text/explanation_text.h"
#include "console/style/text_style.h"
#include "console/tables/table_view.h"

#include <QVBoxLayout>

namespace sb::console {

RequestPolicy::RequestPolicy(Session &session, const NameOf &projectName, QWidget *parent)
    : QWidget(parent), m_session(session),
      m_model(new RowTableModel<api::ConsideredPolicy>(consideredPolicyColumns(projectName), this)),
      m_text(new TextBlock(tr("Rule"), this))
{
    auto *filter = new TableFilterModel(*m_model, this);
    auto *table = new TableView(this);
    table->setAccessibleName(tr("Rules checked"));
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
    m_explanation.reset();
    m_model->clear();
    m_text->setSentence({});
}

void RequestPolicy::fetch(const QUuid &requestId)
{
    if (requestId.isNull() || !m_session.isSignedIn())
        return;
    m_session.requests().explain(requestId, m_call, [this](auto response) {
        // Ignore errors: the detail pane reports them, and its next load tries again.
        if (!response)
            return;
        m_text->setSentence(ruleText(*response));
        m_model->setRows(response->considered);
        m_explanation = std::move(*response);
        Q_EMIT explained();
    });
}

} // namespace sb::console

#include "moc_request_policy.cpp"
