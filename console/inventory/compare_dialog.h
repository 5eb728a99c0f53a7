// Shows the server's comparison of two secrets or two folders.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/parts/card.h"
#include "console/requests/fields/secret_picker.h"
#include "shared/api/comparison.h"
#include "shared/api/secret_details.h"

#include <QCheckBox>

namespace sb::console {

class CompareDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// Compares `name` with the first of `others` right away, and suggests them before any other
    /// secret. `session` must outlive the dialog.
    CompareDialog(Session &session, const QString &name,
                  const std::vector<api::SecretDetails> &others, QWidget *parent = nullptr);

protected:
    void send() override;

private:
    SecretPicker *addSide(const QString &name, const QString &label);
    void suggest(SecretPicker &field, const QString &words);
    void compareParentFolders();
    /// Fetches the comparison until the agents have finished.
    void fetch(const api::ComparisonInput &sides, core::Timestamp since);
    void showFailure(const client::ApiError &error);
    void showComparison(const api::Comparison &comparison);
    void showRows();

    Session &m_session;
    std::vector<api::DiscoveredSecret> m_suggested;
    SecretPicker *m_left = nullptr;
    SecretPicker *m_right = nullptr;
    Card *m_rows = new Card(this);
    Banner *m_summary = new Banner(this);
    QCheckBox *m_showAll = new QCheckBox(tr("Show &all keys"), this);
    api::Comparison m_comparison;
    /// Not the form's own slot, so that the user can start another comparison without waiting.
    client::CallSlot m_comparisonCall{this};
    client::CallSlot m_search{this};
};

} // namespace sb::console
