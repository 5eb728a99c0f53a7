// Shows the values of an executed read request. Each value can be revealed once. Several can be
// open at the same time, and closing the dialog wipes them.
#pragma once

#include "console/forms/plain_dialog.h"
#include "console/requests/decide/revealed_value.h"
#include "console/widgets/banner.h"

#include <vector>

#include <QPushButton>
#include <QVBoxLayout>

namespace sb::console {

class RevealDialog final : public PlainDialog
{
    Q_OBJECT

public:
    /// `session` outlives this.
    RevealDialog(Session &session, const api::AccessRequest &request, QWidget *parent = nullptr);
    ~RevealDialog() override;

    [[nodiscard]] QString problem() const;

    /// Stops revealing all values. Asks for confirmation when closing would lose a value that the
    /// user has neither copied nor saved.
    void reject() override;

protected:
    void done(int result) override;
    bool event(QEvent *event) override;
    /// Esc hides the values first, and closes the dialog only if none is shown.
    void keyPressEvent(QKeyEvent *event) override;

private:
    void list();
    void showValues(const std::vector<api::WrapInfo> &wraps);
    void add(const api::WrapInfo &wrap);
    /// Goes on if the user wants all values, and offers that otherwise. One call at a time, because
    /// a request can have 1,000 values, and nothing more is lost after an error.
    void revealNext();
    /// Returns true and shows the question when closing now would lose a value.
    [[nodiscard]] bool asksFirst();
    void forgetKeyIfDone();

    Session &m_session;
    api::AccessRequest m_request;
    core::Result<OrderOfValues> m_order = orderToReveal(m_request);
    client::CallSlot m_listCall{this};
    Banner *m_problem;
    QLabel *m_empty;
    QVBoxLayout *m_list;
    QPushButton *m_all;
    bool m_isRevealingAll = false;
    std::vector<RevealedValue *> m_values;
};

} // namespace sb::console
