// Tests a request. Nothing is sent to approvers or agents. The result says which rule decides, and
// why the others do not.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/forms/scope_editor.h"
#include "console/parts/card.h"
#include "console/requests/submit/secret_picker.h"
#include "console/session/name_directory.h"
#include "console/widgets/fact_list.h"

namespace sb::console {

class PolicySimulator final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` and `names` must outlive the dialog.
    PolicySimulator(Session &session, NameDirectory &names, QWidget *parent);

    [[nodiscard]] SecretPicker &secret() { return *m_secret; }

    [[nodiscard]] QComboBox &provider() { return *m_provider; }

    /// Optional fields: KV mount, cluster, project and environment.
    [[nodiscard]] ScopeEditor &place() { return *m_place; }

    /// Returns the displayed result. Empty without one.
    [[nodiscard]] QString verdict() const
    {
        return m_verdict->isHidden() ? QString() : m_verdict->text();
    }

Q_SIGNALS:
    void decided(const QUuid &policyId);

private:
    void send() override;
    void findSecrets(const QString &words);
    void fillFrom(const api::DiscoveredSecret &secret);
    void showResult(const api::Explanation &explanation);
    /// Marks the fields that the error is about.
    void showError(const client::ApiError &error);
    void forgetResult();

    Session &m_session;
    NameDirectory &m_names;
    SecretPicker *m_secret;
    QComboBox *m_action;
    QComboBox *m_provider;
    ScopeEditor *m_place;
    Banner *m_verdict;
    FactList *m_facts;
    Card *m_tried;
    client::CallSlot m_search{this};
};

} // namespace sb::console
