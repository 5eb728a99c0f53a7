// Shows the values of an executed read, or of a set of reads. Each value can be revealed once.
// Several can be open at the same time, and closing the dialog wipes them.
#pragma once

#include "console/forms/once_dialog.h"
#include "console/locks/sealed_values.h"
#include "console/requests/reveal/revealed_value.h"
#include "shared/client/call_slot.h"

#include <vector>

#include <QHash>

namespace sb::console {

class RevealDialog final : public OnceDialog
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog.
    RevealDialog(Session &session, const api::AccessRequest &request, QWidget *parent = nullptr);
    /// `reads` is either one request, or the members of one set.
    RevealDialog(Session &session, std::vector<api::AccessRequest> reads, QWidget *parent);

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
    [[nodiscard]] bool isSet() const { return m_reads.size() > 1; }

    void showName(const QString &secret);
    /// Adds or updates the value's row. Ignores values of requests other than `m_reads`.
    void take(const api::WrapInfo &wrap, const QUuid &requestId);
    /// Call it after taking a list. `isFirst` moves the focus to the first available value.
    void showValues(bool isFirst);
    /// Reveals the next page of values if the user chose “Show all”, and otherwise offers that
    /// button.
    void revealNext();
    /// Fetches as many of the values as fit into a page, which deletes them from the server.
    void fetch(const std::vector<RevealedValue *> &rows);
    /// Hands the values to their rows. Returns what went wrong, if anything.
    [[nodiscard]] QString openPage(const std::vector<RevealedValue *> &rows,
                                   client::RevealedPage page);
    void forgetKeyIfDone();

    /// Never empty.
    std::vector<api::AccessRequest> m_reads;
    core::Result<OrderOfValues> m_order;
    client::CallSlot m_listCall{this};
    QLabel *m_empty;
    ActionButton *m_all;
    bool m_isRevealingAll = false;
    std::vector<RevealedValue *> m_values;
    QHash<const RevealedValue *, QUuid> m_requestIds;
};

} // namespace sb::console
