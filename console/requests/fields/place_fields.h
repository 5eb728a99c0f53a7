// The fields that locate a request's secret: the provider and its options, and the store.
#pragma once

#include "console/session/session.h"
#include "shared/api/provider_types.h"
#include "shared/client/call_slot.h"

#include <functional>
#include <vector>

#include <QComboBox>
#include <QLineEdit>

namespace sb::console {

/// True if the error is about the path or the place.
[[nodiscard]] bool isAboutPlace(const client::ApiError &error);

class PlaceFields final : public QObject
{
    Q_OBJECT

public:
    struct Place
    {
        QString provider = {};
        /// Keyed by option name.
        QJsonObject options = {};
        /// If empty, the server chooses the store.
        QString cluster = {};
    };

    /// The raw field contents, for saving a draft.
    struct Texts
    {
        QString provider = {};
        /// The option texts of all providers, in the order of their fields.
        QStringList options = {};
        QJsonObject keptOptions = {};
        QString cluster = {};
    };

    struct Row
    {
        /// The member of the request body, as a JSON pointer.
        QString pointer = {};
        QString label = {};
        QWidget *field = nullptr;
    };

    /// The fields become children of `form`, which lays out their `rows`.
    PlaceFields(Session &session, QWidget *form);

    [[nodiscard]] std::vector<Row> rows() const;

    void fill(const Place &place);
    [[nodiscard]] Texts texts() const;
    void restore(const Texts &texts);

    /// Treats the fields as if the user had not changed them.
    void forgetTyped() { m_isTyped = false; }

    /// Limits the provider list to those that online agents serve, if the user may list agents. If
    /// the form already has a path when the agents have loaded, the selected provider stays in the
    /// list.
    void offerServedProviders(const std::function<bool()> &hasPath);

    [[nodiscard]] QString provider() const;
    /// True if the fields say where the secret is, in which case no server response may overwrite
    /// them.
    [[nodiscard]] bool hasPlace() const;
    /// Returns the texts that describe the place to the user.
    [[nodiscard]] QStringList parts() const;
    void writeTo(client::RequestDraft &draft) const;

Q_SIGNALS:
    void changed();
    /// The user has changed a field.
    void typed();

private:
    struct OptionField
    {
        const api::ProviderType *type;
        const api::ProviderOption *option;
        QLineEdit *field;
    };

    [[nodiscard]] static std::vector<OptionField> makeOptionFields(QWidget *form);
    void describeFields();
    void followFields();
    void followProvider();
    /// Returns the entries of `m_keptOptions` that the chosen provider supports.
    [[nodiscard]] QJsonObject keptOptions() const;

    Session &m_session;
    QComboBox *m_provider;
    std::vector<OptionField> m_options;
    /// Options of an earlier request that have no field, such as the tags of a secret in AWS.
    QJsonObject m_keptOptions;
    QLineEdit *m_cluster;
    client::CallSlot m_agents{this};
    bool m_isTyped = false;
};

} // namespace sb::console
