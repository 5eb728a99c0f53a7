// The fields for choosing a form's secret: its path and its place (provider and store).
// Choosing a known secret, or typing its name, fills in the place.
#pragma once

#include "console/locks/request_sender.h"
#include "console/requests/fields/place_fields.h"
#include "console/requests/fields/secret_list.h"
#include "console/requests/fields/secret_picker.h"
#include "console/session/name_directory.h"
#include "shared/api/resolved_secret.h"

#include <QLabel>

namespace sb::console {

class SecretChoice final : public QObject
{
    Q_OBJECT

public:
    /// The fields become children of `form`, which lays them out. Secrets that the user types are
    /// reported to `sender`.
    SecretChoice(Session &session, RequestSender &sender, QWidget *form);

    [[nodiscard]] SecretPicker &picker() const { return *m_secret; }

    /// Explains which secret the request is for.
    [[nodiscard]] QLabel &placeText() const { return *m_placeText; }

    [[nodiscard]] PlaceFields &place() { return m_place; }

    [[nodiscard]] const KnownEnvironment &environment() const { return m_environment; }

    /// Returns the texts that describe the secret's place and environment to the user.
    [[nodiscard]] QStringList placeParts() const;

    [[nodiscard]] QString path() const { return m_secret->text().trimmed(); }

    /// Returns a draft that has only path and place.
    [[nodiscard]] client::RequestDraft draft() const;
    /// Returns the secret's path if the user typed it and no KV prefix will be added to it.
    /// Otherwise, returns an empty list. The server may still fill in the store and mount.
    [[nodiscard]] lock::Secrets typedPath() const;

    [[nodiscard]] bool isBeingTyped() const { return m_secret->hasFocus() && !m_isPlaceOfPath; }

    /// Returns true if the text is a secret name that the server must resolve first, and can't be
    /// used as a path. `again` runs once the name is resolved.
    [[nodiscard]] bool waitsForName(const std::function<void()> &again);

    void fill(const api::AccessRequest &request);
    void restore(const QString &text, const PlaceFields::Texts &texts);
    /// Clears the path, but keeps a place that the user has typed.
    void clear();

Q_SIGNALS:
    /// Path or place has changed, or the user has finished typing.
    void changed();
    void nameRefused(const QString &why);

private:
    void search(const QString &words);
    void choose(const api::DiscoveredSecret &secret);
    /// Clears the place that was filled in for the previous path, after the user has changed the
    /// path.
    void forgetChoice();
    void explainPlace();
    /// True if the field has text, but it isn't known yet where that secret is.
    [[nodiscard]] bool lacksPlace() const;
    /// Asks the server which secret the text names. `then` runs if the form has a place afterwards.
    void resolveName(const std::function<void()> &then);
    void takeResolved(const QString &name, const api::ResolvedSecret &secret);

    Session &m_session;
    RequestSender &m_sender;
    NameDirectory m_directory{m_session};
    SecretPicker *m_secret;
    QLabel *m_placeText;
    PlaceFields m_place;
    KnownEnvironment m_environment;
    client::CallSlot m_search{this};
    client::CallSlot m_naming{this};
    /// True if the place was filled in for the current path, from a known secret, an earlier
    /// request or the saved draft.
    bool m_isPlaceOfPath = false;
    /// Path for which the server has found no secret.
    QString m_unknownPath;
    /// True if the text matches part of other paths, which the field is suggesting.
    bool m_isOffering = false;
};

} // namespace sb::console
