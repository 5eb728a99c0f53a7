// Starts a discovery job on agents.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/session/session.h"

#include <QComboBox>
#include <QLineEdit>

namespace sb::console {

class DiscoverDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` must outlive this dialog.
    explicit DiscoverDialog(Session &session, QWidget *parent = nullptr);

Q_SIGNALS:
    void queued(const QUuid &jobId);

protected:
    void send() override;

private:
    /// Chooses a provider that an agent serves, unless the user has chosen one.
    void chooseServedProvider();

    Session &m_session;
    client::CallSlot m_agents{this};
    QComboBox *m_provider;
    QLineEdit *m_cluster;
};

} // namespace sb::console
