// Shows the values of an executed read request. Each value can be revealed once. Several can be
// open at the same time, and closing the dialog wipes them.
#pragma once

#include "console/forms/once_dialog.h"
#include "console/locks/sealed_values.h"
#include "console/requests/reveal/revealed_value.h"
#include "shared/client/call_slot.h"

#include <vector>

namespace sb::console {

class RevealDialog final : public OnceDialog
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog.
    RevealDialog(Session &session, const api::AccessRequest &request, QWidget *parent = nullptr);

    /// Cancels “Show all”. Asks for confirmation if closing would lose a value that the user has
    /// neither copied nor saved.
    void reject() override;

protected:
    void done(int result) override;
    /// Loads the list of values. Unlike other OnceDialogs, this one has no form to send first.
    void send() override;
    [[nodiscard]] QString status() const override;
    void keyPressEvent(QKeyEvent *event) override;

private:
    void showName(const QString &secret);
    void showValues(const std::vector<api::WrapInfo> &wraps);
    void add(const api::WrapInfo &wrap);
    /// Reveals the next page of values if the user chose “Show all”, and otherwise offers that
    /// button.
    void revealNext();
    /// Fetches as many of the values as fit into a page, which deletes them from the server.
    void fetch(const std::vector<RevealedValue *> &rows);
    /// Hands the values to their rows. Returns what went wrong, if anything.
    [[nodiscard]] QString openPage(const std::vector<RevealedValue *> &rows,
                                   client::RevealedPage page);
    void forgetKeyIfDone();

    api::AccessRequest m_request;
    core::Result<OrderOfValues> m_order = orderToReveal(m_request);
    client::CallSlot m_listCall{this};
    QLabel *m_empty;
    ActionButton *m_all;
    bool m_isRevealingAll = false;
    std::vector<RevealedValue *> m_values;
};

} // namespace sb::console
