#include "console/requests/view/request_rollout.h"

#include "console/session/error_text.h"
#include "console/style/text_style.h"

#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

RequestRollout::RequestRollout(Session &session, QWidget *parent)
    : QWidget(parent), m_session(session),
      m_model(new RowTableModel<api::GitopsObservation>(rolloutColumns(), this)),
      m_text(new TextBlock(tr("Rollout"), this)), m_table(new TableView(this))
{
    setObjectName(u"rollout"_s);
    m_table->setAccessibleName(tr("Applications that use this secret"));
    m_table->setTable(*new TableFilterModel(*m_model, this));
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, spacing::one, 0, 0);
    column->setSpacing(spacing::one);
    column->addWidget(m_text);
    column->addWidget(m_table, 1);
}

void RequestRollout::clear()
{
    m_call.cancel();
    m_shown = QUuid();
    m_model->clear();
    m_text->setSentence({});
    Q_EMIT offered(false);
}

void RequestRollout::setRequest(const api::AccessRequest &request)
{
    // Only ask for the user's own requests. The server rejects this call from anyone else, and
    // audits the attempt.
    const bool isOwn = request.requesterId == m_session.user().id;
    if (m_isSwitchedOff || !isOwn || !request.isPatch() ||
        request.status != api::RequestStatus::Executed)
        return clear();
    if (m_shown != request.id)
        clear();
    m_shown = request.id;
    m_session.apis().gitops.observations(request.id, m_call, [this](auto response) {
        if (!response && response.error().status == 404) {
            m_isSwitchedOff = true;
            return clear();
        }
        if (response) {
            m_text->setSentence(response->items.empty()
                                    ? tr("No applications are known to use this secret.")
                                    : tr("Checks continue until each application is confirmed to "
                                         "be using the new values."));
            m_model->setRows(std::move(response->items));
        } else {
            m_text->setSentence(problemText(response.error()));
        }
        m_table->setVisible(m_model->rowCount() > 0);
        Q_EMIT offered(true);
    });
}

} // namespace sb::console

#include "moc_request_rollout.cpp"
