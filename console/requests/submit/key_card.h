// The card that has the keys of a request as rows, and a link for a further key below them.
#pragma once

#include "console/forms/form_area.h"
#include "console/parts/action.h"
#include "shared/api/secret_details.h"

namespace sb::console {

/// Returns a link whose text may have a mnemonic.
[[nodiscard]] QPushButton *linkWithMnemonic(const Action &action, QWidget *parent);
/// Returns e.g. `set 3 months ago`. Empty if no request has set the key.
[[nodiscard]] QString lastSetText(const api::SecretKey &key);

class KeyCard : public QFrame
{
public:
    /// More rows would make the form slow. The user types the names of the other keys.
    static constexpr std::size_t maxKnownRows = 100;

    enum class Height {
        OfAllRows,
        /// Further rows scroll, so that the rest of the form stays in sight.
        OfSomeRows,
        /// For keys that arrive while the user fills in the form.
        Fixed,
    };

    explicit KeyCard(QWidget *parent);

    void setHeight(Height height);

protected:
    void addLine(QFrame &line, int at = -1);
    /// Returns the new link in the last line.
    QPushButton *addLink(const Action &action);

    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void fitRows();

    FormArea *m_area = new FormArea(this);
    QHBoxLayout *m_links = new QHBoxLayout;
    Height m_height = Height::OfAllRows;
};

} // namespace sb::console
