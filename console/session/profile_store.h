// The console's settings file: connection profiles, the theme, and each profile's view layouts. It
// contains no secrets.
#pragma once

#include "console/session/connection_profile.h"

#include <chrono>
#include <memory>
#include <vector>

#include <QByteArray>
#include <QSettings>

namespace sb::console {

enum class ThemeChoice { System, Light, Dark };

enum class ClosingChoice { Ask, KeepRunning, Quit };

class ProfileStore
{
public:
    /// `path` names an INI file, which is created if missing.
    explicit ProfileStore(const QString &path);
    ~ProfileStore();

    /// Returns the profiles sorted by name.
    [[nodiscard]] std::vector<ConnectionProfile> profiles() const;
    [[nodiscard]] std::optional<ConnectionProfile> find(const QString &id) const;
    /// Adds or replaces a profile and returns the stored one. A profile without an id gets one.
    ConnectionProfile save(ConnectionProfile profile);
    void remove(const QString &id);

    [[nodiscard]] QString lastUsedId() const;
    void setLastUsedId(const QString &id);

    [[nodiscard]] ThemeChoice theme() const;
    void setTheme(ThemeChoice choice);

    /// Time without user input after which the console locks. Zero disables the lock.
    [[nodiscard]] std::chrono::minutes idleLock() const;
    void setIdleLock(std::chrono::minutes time);

    /// Time after which a secret is removed from the clipboard.
    [[nodiscard]] std::chrono::seconds clipboardTime() const;
    void setClipboardTime(std::chrono::seconds time);

    /// What closing the window does when there is a tray.
    [[nodiscard]] ClosingChoice closing() const;
    void setClosing(ClosingChoice choice);

    /// Position and size of the window, the same for all profiles. Empty when nothing is stored.
    [[nodiscard]] QByteArray windowGeometry() const;
    void setWindowGeometry(const QByteArray &geometry);

    /// Returns the layout of a view, e.g. `inbox/table`, for the profile set with
    /// `setLayoutProfile`. Empty if nothing is stored.
    [[nodiscard]] QByteArray layout(const QString &view) const;
    void setLayout(const QString &view, const QByteArray &layout);

    void setLayoutProfile(const QString &profileId) { m_layoutProfile = profileId; }

private:
    [[nodiscard]] QString layoutKey(const QString &view) const;
    [[nodiscard]] ConnectionProfile read(const QString &id) const;

    mutable QSettings m_settings;
    QString m_layoutProfile;
};

} // namespace sb::console
