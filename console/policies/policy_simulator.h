// Tests a request without sending anything to approvers or agents. The result shows which rule
// applies, and why the others don't.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/parts/card.h"
#include "console/requests/fields/place_fields.h"
#include "console/requests/fields/secret_picker.h"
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

    /// Returns the displayed result, or an empty string if there is none.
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
    void takeResolved(const api::Location &where);
    void simulate();
    void showResult(const api::Explanation &explanation);
    void forgetResult();

    Session &m_session;
    NameDirectory &m_names;
    SecretPicker *m_secret;
    QComboBox *m_action;
    PlaceFields m_place;
    /// True if the place was derived from the secret's name, so it must be reset when the name is
    /// edited.
    bool m_isPlaceFromName = false;
    Banner *m_verdict;
    FactList *m_facts;
    Card *m_tried;
    client::CallSlot m_search{this};
};

} // namespace sb::console
